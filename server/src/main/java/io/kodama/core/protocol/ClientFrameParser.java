package io.kodama.core.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.kodama.core.live.RetainMode;
import io.kodama.core.store.EpochChange;
import io.kodama.model.Attachment;
import io.kodama.model.DeviceId;
import io.kodama.model.FileId;
import io.kodama.model.Ids;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parses client frames. Never throws: invalid input yields {@link ClientFrame.Malformed}. Unknown
 * fields are ignored, including nested ones up to a maximum depth.
 */
public final class ClientFrameParser {

  private static final int MAX_PAGE_SIZE = 200;
  private static final int DEFAULT_PAGE_SIZE = 50;
  private static final int MAX_FOCUSED_ROOMS = 10;
  private static final int UUID_LENGTH = 36;

  /** Stands for a value of a type that no field accepts, such as a fraction. */
  private static final Object OTHER_TYPE = new Object();

  private static final JsonFactory JSON =
      Json.factory(
          options ->
              options
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(128)
                          .maxNumberLength(32)
                          .build()));

  /** Also accepts duplicate keys, long numbers and deep nesting, for the data of a signal. */
  private static final JsonFactory LENIENT_JSON =
      Json.factory(options -> options.streamReadConstraints(StreamReadConstraints.defaults()));

  private ClientFrameParser() {}

  /** Thrown for a field that is missing or has the wrong type. */
  public static final class InvalidFieldException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidFieldException(String message) {
      super(message);
    }
  }

  /** Parses the payload of one text frame. */
  public static ClientFrame parse(byte[] frame) {
    ClientFrame.Event event = EventFrameParser.parse(frame);
    return event == null ? parseAnyType(frame) : event;
  }

  static ClientFrame parseAnyType(byte[] frame) {
    Map<String, Object> fields;
    try {
      fields = fields(frame);
    } catch (IOException e) {
      return new ClientFrame.Malformed("The frame must be a single JSON object.", null);
    }
    try {
      return parseByType(fields);
    } catch (InvalidFieldException e) {
      return new ClientFrame.Malformed(
          String.valueOf(e.getMessage()), clientIdText(fields), event(fields.get("type"), fields));
    }
  }

  private static ClientFrame parseByType(Map<String, Object> fields) throws InvalidFieldException {
    String type = text(fields, "type");
    return switch (type) {
      case "hello" -> hello(fields);
      case "send" -> send(fields);
      case "sync" ->
          new ClientFrame.Sync(
              room(fields), roomText(fields), seq(fields, "after_seq"), limit(fields));
      case "sync_changes" ->
          new ClientFrame.SyncChanges(
              room(fields),
              roomText(fields),
              seq(fields, "after_rev"),
              fields.get("min_seq") == null ? 0 : seq(fields, "min_seq"),
              limit(fields));
      case "read" -> new ClientFrame.Read(room(fields), seq(fields, "seq"));
      case "delivered" -> new ClientFrame.Delivered(room(fields), seq(fields, "seq"));
      case "typing" -> new ClientFrame.Typing(room(fields), flag(fields, "is_typing"));
      case "focus" -> focus(fields);
      case "watch_presence" -> new ClientFrame.WatchPresence(users(fields));
      case "watch_profiles" ->
          new ClientFrame.WatchProfiles(users(fields), optionalFlag(fields, "replace"));
      case "ping" -> new ClientFrame.Ping();
      case "watch" -> watch(fields);
      case "event" -> event(fields);
      case "signal" ->
          new ClientFrame.Signal(
              requireEchoable(text(fields, "call_id"), "call_id"),
              requireEchoable(text(fields, "to"), "to"),
              data(fields));
      default -> throw new InvalidFieldException("Unknown frame type.");
    };
  }

  private static ClientFrame hello(Map<String, Object> fields) throws InvalidFieldException {
    String device = text(fields, "device_id");
    if (!DeviceId.isValid(device)) {
      throw new InvalidFieldException(DeviceId.RULE);
    }
    return new ClientFrame.Hello(
        text(fields, "token"),
        new DeviceId(device),
        optionalFlag(fields, "batch"),
        optionalFlag(fields, "changes"),
        optionalFlag(fields, "people"),
        fields.containsKey("features")
            ? ProtocolFeature.named(texts(fields, "features"))
            : List.of(),
        fields.containsKey("epoch") ? epoch(text(fields, "epoch")) : null);
  }

  private static long epoch(String text) throws InvalidFieldException {
    return text.equals("0")
        ? EpochChange.NO_EPOCH
        : Ids.parse(text)
            .orElseThrow(
                () ->
                    new InvalidFieldException(
                        "epoch must be \"0\" or an epoch that the server has sent"));
  }

  private static ClientFrame send(Map<String, Object> fields) throws InvalidFieldException {
    String clientId = text(fields, "client_id");
    UUID uuid =
        uuid(clientId)
            .orElseThrow(
                () -> new InvalidFieldException("client_id must be a UUID in canonical form"));
    String type = fields.get("message_type") == null ? null : text(fields, "message_type");
    List<FileId> files = fields.get("file_ids") == null ? List.of() : files(fields);
    SendOptions options = SendOptionsParser.parse(fields);
    String content =
        (files.isEmpty() && options.forward() == null) || fields.get("content") != null
            ? text(fields, "content")
            : "";
    return new ClientFrame.Send(
        uuid, clientId, room(fields), content, type, placement(fields), files, options);
  }

  private static List<FileId> files(Map<String, Object> fields) throws InvalidFieldException {
    List<FileId> files = ids(fields, "file_ids", FileId::parse).stream().distinct().toList();
    if (files.size() > Attachment.MAX_PER_MESSAGE) {
      throw new InvalidFieldException(
          "file_ids can have at most " + Attachment.MAX_PER_MESSAGE + " files");
    }
    return files;
  }

  private static Placement placement(Map<String, Object> fields) throws InvalidFieldException {
    Placement placement =
        new Placement(
            fields.get("quote_seq") == null ? null : seq(fields, "quote_seq"),
            fields.get("thread_seq") == null ? null : seq(fields, "thread_seq"),
            optionalFlag(fields, "in_room"),
            optionalFlag(fields, "quiet"));
    return placement.isPlain() ? Placement.PLAIN : placement;
  }

  private static ClientFrame focus(Map<String, Object> fields) throws InvalidFieldException {
    List<RoomId> rooms = ids(fields, "room_ids", RoomId::parse);
    if (rooms.size() > MAX_FOCUSED_ROOMS) {
      throw new InvalidFieldException("room_ids can have at most " + MAX_FOCUSED_ROOMS + " rooms");
    }
    return new ClientFrame.Focus(rooms);
  }

  private static ClientFrame watch(Map<String, Object> fields) throws InvalidFieldException {
    Set<String> rooms = new LinkedHashSet<>();
    for (String text : texts(fields, "room_ids")) {
      rooms.add(requireEchoable(text, "room_ids"));
    }
    return new ClientFrame.Watch(List.copyOf(rooms));
  }

  private static ClientFrame event(Map<String, Object> fields) throws InvalidFieldException {
    RetainMode keep = RetainMode.NO;
    if (fields.get("keep") != null) {
      keep =
          RetainMode.parse(text(fields, "keep"))
              .orElseThrow(() -> new InvalidFieldException("keep must be last or here"));
    }
    RawJson data = data(fields);
    return new ClientFrame.Event(
        room(fields), roomText(fields), requireEchoable(text(fields, "name"), "name"), data, keep);
  }

  private static RawJson data(Map<String, Object> fields) throws InvalidFieldException {
    if (!(fields.get("data") instanceof RawJson data)) {
      throw new InvalidFieldException("data is required");
    }
    return data;
  }

  private static int limit(Map<String, Object> fields) throws InvalidFieldException {
    long limit = fields.get("limit") == null ? DEFAULT_PAGE_SIZE : seq(fields, "limit");
    if (limit < 1 || limit > MAX_PAGE_SIZE) {
      throw new InvalidFieldException("limit must be between 1 and " + MAX_PAGE_SIZE);
    }
    return (int) limit;
  }

  private static String roomText(Map<String, Object> fields) throws InvalidFieldException {
    return requireEchoable(text(fields, "room_id"), "room_id");
  }

  /** Checks that a text can be echoed in a response. */
  private static String requireEchoable(String text, String name) throws InvalidFieldException {
    if (MessageText.check(null, text) == MessageText.Check.NOT_TEXT) {
      throw new InvalidFieldException(
          name + " must not contain a NUL character or a lone surrogate");
    }
    return text;
  }

  private static Optional<RoomId> room(Map<String, Object> fields) throws InvalidFieldException {
    return RoomId.parse(text(fields, "room_id"));
  }

  private static List<UserId> users(Map<String, Object> fields) throws InvalidFieldException {
    return ids(fields, "user_ids", UserId::parse);
  }

  private static <T> List<T> ids(
      Map<String, Object> fields, String name, Function<String, Optional<T>> parser)
      throws InvalidFieldException {
    List<T> ids = new ArrayList<>();
    for (String text : texts(fields, name)) {
      ids.add(
          parser
              .apply(text)
              .orElseThrow(() -> new InvalidFieldException(name + " contains an invalid ID")));
    }
    return ids;
  }

  private static List<String> texts(Map<String, Object> fields, String name)
      throws InvalidFieldException {
    if (fields.get(name) instanceof List<?> texts) {
      return texts.stream().map(String.class::cast).toList();
    }
    throw new InvalidFieldException(name + " must be a list of strings");
  }

  private static String text(Map<String, Object> fields, String name) throws InvalidFieldException {
    if (fields.get(name) instanceof String text) {
      return text;
    }
    throw new InvalidFieldException(name + " must be a string");
  }

  private static long seq(Map<String, Object> fields, String name) throws InvalidFieldException {
    if (fields.get(name) instanceof Long number && number >= 0) {
      return number;
    }
    throw new InvalidFieldException(name + " must be a non-negative integer");
  }

  private static boolean optionalFlag(Map<String, Object> fields, String name)
      throws InvalidFieldException {
    return fields.containsKey(name) && flag(fields, name);
  }

  private static boolean flag(Map<String, Object> fields, String name)
      throws InvalidFieldException {
    if (fields.get(name) instanceof Boolean flag) {
      return flag;
    }
    throw new InvalidFieldException(name + " must be true or false");
  }

  private static ClientFrame.@Nullable Named event(
      @Nullable Object type, Map<String, Object> fields) {
    return "event".equals(type)
        ? new ClientFrame.Named(
            echoable(fields.get("room_id")).orElse(null), echoable(fields.get("name")).orElse(null))
        : null;
  }

  private static Optional<String> echoable(@Nullable Object value) {
    return value instanceof String text
            && MessageText.check(null, text) != MessageText.Check.NOT_TEXT
        ? Optional.of(text)
        : Optional.empty();
  }

  private static @Nullable String clientIdText(Map<String, Object> fields) {
    return fields.get("client_id") instanceof String id && uuid(id).isPresent() ? id : null;
  }

  /** Parses only the canonical UUID form, in either case. */
  private static Optional<UUID> uuid(String text) {
    if (text.length() != UUID_LENGTH) {
      return Optional.empty();
    }
    try {
      return Optional.of(UUID.fromString(text))
          .filter(uuid -> uuid.toString().equalsIgnoreCase(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Map<String, Object> fields(byte[] frame) throws IOException {
    try {
      return fields(JSON, frame);
    } catch (IOException e) {
      Map<String, Object> fields = fields(LENIENT_JSON, frame);
      if (!"signal".equals(fields.get("type"))) {
        throw e;
      }
      return fields;
    }
  }

  private static Map<String, Object> fields(JsonFactory json, byte[] frame) throws IOException {
    try (JsonParser parser = json.createParser(frame)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new IOException("not an object");
      }
      Map<String, Object> fields = new HashMap<>();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        Object value =
            switch (name) {
              case "data", "poll", "confirm", "forward", "request", "note" -> raw(parser, frame);
              default -> value(parser);
            };
        if (value != null) {
          fields.put(name, value);
        }
      }
      if (parser.nextToken() != null) {
        throw new IOException("more than one value");
      }
      return fields;
    }
  }

  private static RawJson raw(JsonParser parser, byte[] frame) throws IOException {
    JsonToken token = parser.nextToken();
    if (token == null) {
      throw new IOException("unexpected end of input");
    }
    int from = (int) parser.currentTokenLocation().getByteOffset();
    if (from < 0) {
      throw new IOException("not UTF-8"); // Jackson has detected UTF-16 or UTF-32
    }
    parser.skipChildren();
    parser.finishToken();
    return RawJson.of(frame, from, (int) parser.currentLocation().getByteOffset());
  }

  /** Reads a value. JSON's {@code null} is treated as absent. */
  private static @Nullable Object value(JsonParser parser) throws IOException {
    return switch (parser.nextToken()) {
      case VALUE_STRING -> parser.getText();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NUMBER_INT ->
          parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
              ? OTHER_TYPE
              : parser.getLongValue();
      case VALUE_NULL -> null;
      case START_ARRAY -> array(parser);
      case START_OBJECT -> {
        parser.skipChildren();
        yield OTHER_TYPE;
      }
      case null -> throw new IOException("unexpected end of input");
      default -> OTHER_TYPE;
    };
  }

  private static Object array(JsonParser parser) throws IOException {
    List<String> texts = new ArrayList<>();
    boolean onlyStrings = true;
    for (JsonToken token = parser.nextToken();
        token != JsonToken.END_ARRAY;
        token = parser.nextToken()) {
      if (token == null) {
        throw new IOException("unexpected end of input");
      }
      if (token == JsonToken.VALUE_STRING) {
        texts.add(parser.getText());
      } else {
        onlyStrings = false;
        parser.skipChildren();
      }
    }
    return onlyStrings ? texts : OTHER_TYPE;
  }
}
