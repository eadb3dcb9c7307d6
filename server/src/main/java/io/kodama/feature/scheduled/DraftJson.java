package io.kodama.feature.scheduled;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.kodama.model.Draft;
import java.io.IOException;
import java.time.Instant;

/**
 * Encodes an accepted draft for the database. The field names are those of the record components. A
 * draft can outlive an upgrade, so {@code DraftJsonTest} pins the format.
 */
final class DraftJson {

  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .addModule(
              new SimpleModule()
                  .addSerializer(Instant.class, ToStringSerializer.instance)
                  .addDeserializer(Instant.class, new InstantDeserializer()))
          .build();

  private DraftJson() {}

  static String write(Draft draft) {
    return MAPPER.valueToTree(draft).toString();
  }

  static Draft read(String json) {
    try {
      return MAPPER.readValue(json, Draft.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the draft of a scheduled message is malformed", e);
    }
  }

  private static final class InstantDeserializer extends JsonDeserializer<Instant> {
    @Override
    public Instant deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return Instant.parse(parser.getText());
    }
  }
}
