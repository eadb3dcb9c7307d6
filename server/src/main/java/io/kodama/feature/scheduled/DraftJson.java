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
import java.time.LocalDate;
import java.util.function.Function;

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
                  .addDeserializer(Instant.class, new TextDeserializer<>(Instant::parse))
                  .addSerializer(LocalDate.class, ToStringSerializer.instance)
                  .addDeserializer(LocalDate.class, new TextDeserializer<>(LocalDate::parse)))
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

  private static final class TextDeserializer<T> extends JsonDeserializer<T> {
    private final Function<String, T> parse;

    TextDeserializer(Function<String, T> parse) {
      this.parse = parse;
    }

    @Override
    public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      return parse.apply(parser.getText());
    }
  }
}
