package io.kodama.client.frame;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parsed fields of one JSON object, before conversion to a frame or message. */
final class FrameFields {

  /** Selects which array and object fields are parsed. The others are skipped. */
  enum ParseMode {
    /** The fields of release 1. */
    PLAIN,
    /**
     * Also message changes, calls and live events. The fields {@code data} and {@code blocks} are
     * kept as JSON text.
     */
    POSTS
  }

  private record ObjectList(List<FrameFields> all) {}

  private record StringList(List<String> all) {}

  private record IntList(List<Integer> all) {}

  /** The fields of messages, calls, heads and epochs that hold arrays of objects. */
  private static final Set<String> OBJECT_ARRAY_FIELDS =
      Set.of(
          "reactions",
          "mentions",
          "group_mentions",
          "files",
          "buttons",
          "options",
          "links",
          "assignees",
          "participants",
          "surviving_rooms",
          "read_markers");

  private static final Set<String> STRING_ARRAY_FIELDS =
      Set.of("user_ids", "features", "declined_by");

  /** The message fields that hold objects. */
  private static final Set<String> OBJECT_FIELDS =
      Set.of("replies", "poll", "confirmations", "request", "note", "forwarded", "call");

  private final ParseMode mode;
  private final Map<String, Object> values = new HashMap<>();

  private FrameFields(ParseMode mode) {
    this.mode = mode;
  }

  /** Reads from START_OBJECT to the matching END_OBJECT, skipping unknown structures. */
  static FrameFields read(JsonParser in, ParseMode mode) throws IOException {
    FrameFields fields = new FrameFields(mode);
    while (in.nextToken() != JsonToken.END_OBJECT) {
      String name = in.currentName();
      JsonToken value = in.nextToken();
      if (value == null) {
        throw new FrameException("unterminated object");
      }
      if (mode == ParseMode.POSTS && (name.equals("data") || name.equals("blocks"))) {
        fields.values.put(name, JsonText.read(in));
        continue;
      }
      switch (value) {
        case VALUE_STRING -> fields.values.put(name, in.getText());
        case VALUE_NUMBER_INT -> fields.putNumber(name, in);
        case VALUE_TRUE, VALUE_FALSE -> fields.values.put(name, in.getBooleanValue());
        case START_ARRAY -> fields.putList(name, in);
        case START_OBJECT -> fields.putObject(name, in);
        case VALUE_NULL, VALUE_NUMBER_FLOAT -> {}
        case END_OBJECT, END_ARRAY, FIELD_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
            throw new FrameException("unexpected " + value);
      }
    }
    return fields;
  }

  /** Skips numbers larger than 64 bits, which can occur only in unknown fields. */
  private void putNumber(String name, JsonParser in) throws IOException {
    if (in.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
      values.put(name, in.getLongValue());
    }
  }

  private void putObject(String name, JsonParser in) throws IOException {
    if (mode == ParseMode.POSTS && OBJECT_FIELDS.contains(name)) {
      values.put(name, read(in, mode));
    } else {
      in.skipChildren();
    }
  }

  private void putList(String name, JsonParser in) throws IOException {
    boolean posts = mode == ParseMode.POSTS;
    if (name.equals("rooms") || name.equals("messages")) {
      values.put(name, objects(name, in));
    } else if (posts && OBJECT_ARRAY_FIELDS.contains(name)) {
      values.put(name, objects(name, in));
    } else if (posts && name.equals("preview")) {
      values.put(name, new IntList(numbers(in)));
    } else if (posts && STRING_ARRAY_FIELDS.contains(name)) {
      values.put(name, texts(name, in));
    } else {
      in.skipChildren();
    }
  }

  private ObjectList objects(String name, JsonParser in) throws IOException {
    List<FrameFields> list = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      if (in.currentToken() != JsonToken.START_OBJECT) {
        throw new FrameException("expected objects in " + name);
      }
      list.add(read(in, mode));
    }
    return new ObjectList(list);
  }

  private static StringList texts(String name, JsonParser in) throws IOException {
    List<String> list = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      if (in.currentToken() != JsonToken.VALUE_STRING) {
        throw new FrameException("expected strings in " + name);
      }
      list.add(in.getText());
    }
    return new StringList(list);
  }

  private static List<Integer> numbers(JsonParser in) throws IOException {
    List<Integer> list = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      if (in.currentToken() != JsonToken.VALUE_NUMBER_INT) {
        throw new FrameException("expected numbers");
      }
      list.add(in.getIntValue());
    }
    return list;
  }

  List<Block> blocks() {
    String json = textOrNull("blocks");
    return json == null ? List.of() : BlockJson.read(json);
  }

  List<Integer> numbers(String name) {
    return values.get(name) instanceof IntList(List<Integer> all) ? all : List.of();
  }

  /** Returns the objects in an array field, or an empty list if it is absent. */
  List<FrameFields> objects(String name) {
    return values.get(name) instanceof ObjectList(List<FrameFields> all) ? all : List.of();
  }

  List<String> texts(String name) {
    return values.get(name) instanceof StringList(List<String> all) ? all : List.of();
  }

  @Nullable FrameFields objectOrNull(String name) {
    return values.get(name) instanceof FrameFields fields ? fields : null;
  }

  String text(String name) {
    String value = textOrNull(name);
    if (value == null) {
      throw new FrameException("missing string field " + name);
    }
    return value;
  }

  @Nullable String textOrNull(String name) {
    return values.get(name) instanceof String value ? value : null;
  }

  String textOr(String name, String defaultValue) {
    String value = textOrNull(name);
    return value == null ? defaultValue : value;
  }

  long number(String name) {
    Long value = numberOrNull(name);
    if (value == null) {
      throw new FrameException("missing number field " + name);
    }
    return value;
  }

  @Nullable Long numberOrNull(String name) {
    return values.get(name) instanceof Long value ? value : null;
  }

  long numberOr(String name, long defaultValue) {
    Long value = numberOrNull(name);
    return value == null ? defaultValue : value;
  }

  boolean flag(String name) {
    return Boolean.TRUE.equals(values.get(name));
  }

  @Nullable Boolean flagOrNull(String name) {
    return values.get(name) instanceof Boolean value ? value : null;
  }

  Instant instant(String name) {
    Instant value = instantOrNull(name);
    if (value == null) {
      throw new FrameException("missing timestamp field " + name);
    }
    return value;
  }

  @Nullable Instant instantOrNull(String name) {
    String value = textOrNull(name);
    try {
      return value == null ? null : Instant.parse(value);
    } catch (DateTimeParseException e) {
      throw new FrameException("invalid timestamp in " + name + ": " + value, e);
    }
  }
}
