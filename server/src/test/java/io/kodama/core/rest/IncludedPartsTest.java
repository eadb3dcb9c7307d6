package io.kodama.core.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.rest.ApiResponse.StreamedJson;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncludedPartsTest {

  @Test
  void shouldStreamTheResponseIfAPartIsStreamed() throws IOException {
    Iterator<Integer> items = List.of(1, 2).iterator();
    Endpoint list =
        Endpoint.unauthenticated(
            "GET", "/list", _ -> ApiResponse.ok(new StreamedJson("application/json", items)));
    ApiRequest request =
        new ApiRequest(
            Caller.ANONYMOUS, "", "", "", Map.of(), Map.of(), Buffer.buffer(), _ -> null, null);
    IncludedParts parts =
        new IncludedParts(
            request,
            Map.of(
                "list", new PartRegistry.Source(new Part(Part.Host.ROOM, "list", "/list"), list)));
    String host =
        "{\"text\":\"" + "a🌸".repeat(10_000) + "\""; // Surrogate pairs span Jackson's buffers.

    ApiResponse response = parts.addTo(new EncodedJson((host + "}").getBytes(UTF_8), false));

    assertThat(items).hasNext();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ApiJson.writeTo(out, ((StreamedJson) response.body()).value(), Caller.ANONYMOUS);
    assertThat(out.toString(UTF_8)).isEqualTo(host + ",\"included\":{\"list\":[1,2]}}");
  }
}
