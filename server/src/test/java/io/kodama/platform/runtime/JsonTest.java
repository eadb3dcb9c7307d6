package io.kodama.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonTest {
  @Test
  void shouldStopAtEachLimit() {
    for (String json :
        List.of(
            "[".repeat(Json.MAX_DEPTH + 1),
            "[" + "0,".repeat(Json.MAX_TOKENS),
            '"' + "x".repeat(Json.MAX_STRING_LENGTH + 1) + '"')) {
      assertThatThrownBy(() -> Json.JSON.readTree(json.getBytes(UTF_8)))
          .isInstanceOf(StreamConstraintsException.class);
    }
  }

  @Test
  void shouldDiscardCachedFieldNames() throws IOException {
    ObjectMapper mapper = Json.mapper().build();
    byte[] json = "{\"name\":1}".getBytes(UTF_8);
    String cached = mapper.readTree(json).fieldNames().next();
    assertThat(mapper.readTree(json).fieldNames().next()).isSameAs(cached);

    mapper.readTree(" ".repeat(1 << 20));

    assertThat(mapper.readTree(json).fieldNames().next()).isNotSameAs(cached);
  }

  @Test
  void shouldRecognizeComplexRemoteDocuments() {
    assertThat(List.of("[" + "{},".repeat(25_000), "[".repeat(300), "9".repeat(2_000)))
        .allMatch(Json::isTooComplex);
    assertThat(List.of("", "<html>", "[" + "\"group\",".repeat(20_000) + "1]"))
        .noneMatch(Json::isTooComplex);
  }
}
