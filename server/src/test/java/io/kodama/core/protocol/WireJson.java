package io.kodama.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.kodama.core.live.RetainMode;
import io.kodama.core.rest.ApiJson;
import io.kodama.model.DeviceId;
import io.kodama.model.FileId;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageId;
import io.kodama.model.MessageRequest;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Maps the server's values to JSON by their component names, as a reference for testing the codec.
 * New fields need no change here.
 */
final class WireJson {

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .visibility(PropertyAccessor.FIELD, Visibility.ANY)
          .visibility(PropertyAccessor.GETTER, Visibility.NONE)
          .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
          .addModule(values())
          .build();

  private WireJson() {}

  private static SimpleModule values() {
    SimpleModule module = new SimpleModule();
    for (Class<?> id :
        List.of(
            Instant.class,
            LocalDate.class,
            RoomId.class,
            UserId.class,
            DeviceId.class,
            FileId.class)) {
      module.addSerializer(id, ToStringSerializer.instance);
    }
    return module
        .addSerializer(new OptionalWriter())
        .addSerializer(new RawWriter())
        .addSerializer(new KeepWriter())
        .addDeserializer(
            RoomId.class, new TextReader<>(RoomId.class, id -> RoomId.parse(id).orElseThrow()))
        .addDeserializer(
            UserId.class, new TextReader<>(UserId.class, id -> UserId.parse(id).orElseThrow()))
        .addDeserializer(
            MessageId.class,
            new TextReader<>(MessageId.class, id -> MessageId.parse(id).orElseThrow()))
        .addDeserializer(DeviceId.class, new TextReader<>(DeviceId.class, DeviceId::new))
        .addDeserializer(LocalDate.class, new TextReader<>(LocalDate.class, LocalDate::parse))
        .addDeserializer(Instant.class, new TextReader<>(Instant.class, Instant::parse));
  }

  private static final class TextReader<T> extends StdDeserializer<T> {

    private static final long serialVersionUID = 1L;

    private final transient Function<String, T> reader;

    TextReader(Class<T> type, Function<String, T> reader) {
      super(type);
      this.reader = reader;
    }

    @Override
    public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return reader.apply(in.getText());
    }
  }

  private static final class RawWriter extends StdSerializer<RawJson> {

    private static final long serialVersionUID = 1L;

    RawWriter() {
      super(RawJson.class);
    }

    @Override
    public void serialize(RawJson value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeRawValue(new String(value.bytes(), StandardCharsets.UTF_8));
    }
  }

  private static final class KeepWriter extends StdSerializer<RetainMode> {

    private static final long serialVersionUID = 1L;

    KeepWriter() {
      super(RetainMode.class);
    }

    @Override
    public void serialize(RetainMode value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeString(value == RetainMode.NO ? null : value.wire());
    }
  }

  private static final class OptionalWriter extends StdSerializer<Optional<?>> {

    private static final long serialVersionUID = 1L;

    OptionalWriter() {
      super(Optional.class, false);
    }

    @Override
    public void serialize(Optional<?> value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      provider.defaultSerializeValue(value.orElse(null), out);
    }
  }

  /** Fails if the frame has set a property that only the server may set. */
  private static void putPreset(ObjectNode options, MessageExtras preset) {
    assertThat(preset.withData(null).withRequest(null).withNote(null))
        .isEqualTo(MessageExtras.NONE);
    if (preset.data() != null) {
      options.set(
          "data", ApiJson.read(preset.data().getBytes(StandardCharsets.UTF_8), JsonNode.class));
    }
    MessageRequest request = preset.request();
    if (request != null) {
      ObjectNode json = options.putObject("request");
      json.put("kind", request.kind().name().toLowerCase(Locale.ROOT));
      request
          .assignees()
          .forEach(one -> json.withArrayProperty("assignee_ids").add(one.userId().toString()));
      json.put("needs_all", request.needsAll() ? Boolean.TRUE : null);
      json.put("due_date", Objects.toString(request.dueDate(), null));
      json.put("due_at", Objects.toString(request.dueAt(), null));
      json.properties().removeIf(field -> field.getValue().isNull());
    }
    options.put("note", preset.note() != null);
  }

  /** Parses a server value from its JSON. */
  static <T> T read(JsonNode json, Class<T> type) throws JsonProcessingException {
    return JSON.treeToValue(json, type);
  }

  /**
   * Serializes a client frame with its type, omitting the fields that the record keeps only for
   * responses.
   */
  static ObjectNode write(ClientFrame frame) throws JsonProcessingException {
    ObjectNode json = (ObjectNode) JSON.readTree(JSON.writeValueAsString(frame));
    json.put("type", SnakeCaseStrategy.INSTANCE.translate(frame.getClass().getSimpleName()));
    json.remove(List.of("client_text", "room_text"));
    if (json.remove("placement") instanceof ObjectNode placement) {
      placement.properties().removeIf(field -> field.getValue().equals(BooleanNode.FALSE));
      json.setAll(placement);
    }
    if (json.remove("options") instanceof ObjectNode options) {
      if (frame instanceof ClientFrame.Send send) {
        options.remove("preset");
        putPreset(options, send.options().preset());
      }
      if (options.get("poll") instanceof ObjectNode poll) {
        List<JsonNode> texts = poll.findValues("text");
        poll.putArray("options").addAll(texts);
        poll.properties().removeIf(field -> field.getValue().equals(BooleanNode.FALSE));
      }
      options.properties().removeIf(field -> field.getValue().equals(BooleanNode.FALSE));
      json.setAll(options);
    }
    if (frame instanceof ClientFrame.Hello hello) {
      json.put("epoch", hello.epoch() == null ? null : hello.epoch().toString());
      json.remove("features");
      hello
          .features()
          .forEach(feature -> json.withArrayProperty("features").add(feature.wireName()));
    }
    json.properties()
        .removeIf(
            field ->
                (field.getValue().isNull() && !field.getKey().equals("data"))
                    || (field.getKey().equals("file_ids") && field.getValue().isEmpty()));
    return json;
  }
}
