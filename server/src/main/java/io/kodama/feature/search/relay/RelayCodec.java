package io.kodama.feature.search.relay;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.time.Instant;

/**
 * Encodes queries and replies as JSON. Servers of different versions exchange them, so the names of
 * their components must not change. Unknown criteria are ignored, because the sender verifies each
 * hit.
 */
final class RelayCodec {

  private static final ObjectMapper JSON =
      Json.wireMapper()
          .addModule(
              new SimpleModule()
                  .addSerializer(Instant.class, ToStringSerializer.instance)
                  .addDeserializer(Instant.class, new InstantReader()))
          .build();

  private RelayCodec() {}

  static byte[] encode(Record message) throws IOException {
    return JSON.writeValueAsBytes(message);
  }

  static <T extends Record> T decode(byte[] bytes, Class<T> type) throws IOException {
    return JSON.readValue(bytes, type);
  }

  private static final class InstantReader extends JsonDeserializer<Instant> {
    @Override
    public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
      return Instant.parse(json.getText());
    }
  }
}
