package io.kodama.core.rest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.kodama.core.user.ExternalIdStore.Kind;
import io.kodama.platform.runtime.Json;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the IDs of users and rooms in a request, by the names of its parameters and fields. {@code
 * ExternalIdsIT} compares the names with the OpenAPI description.
 */
final class IdFields {

  /** Returns the text that takes the place of an ID. */
  @FunctionalInterface
  interface Replacer {
    String replace(Field field, String id);
  }

  /** A parameter or a JSON field that holds IDs. */
  record Field(Kind kind, String name, boolean isInPath) {}

  private static final Set<String> USERS =
      Set.of("user_id", "user_ids", "member_ids", "owner_id", "assignee_ids", "ids");
  private static final Set<String> ROOMS =
      Set.of("room_id", "room_ids", "favorites", "cursors", "ranges", "messages");

  /** The JSON object whose keys are IDs. */
  private static final String KEYED_BY_ID = "cursors";

  /** The JSON fields whose content belongs to the application. */
  private static final Set<String> OPAQUE = Set.of("data", "expected_data");

  /** The comma-separated query parameters. In each item, the group matches the ID. */
  private static final Map<String, Pattern> LISTS =
      Map.of(
          "ids", Pattern.compile("(.*)"),
          "user_ids", Pattern.compile("(.*)"),
          "messages", Pattern.compile("(.*)\\.\\d{1,18}"),
          "ranges", Pattern.compile("(.*)\\.\\d{1,18}\\.\\d{1,18}"));

  private static final JsonFactory JSON = Json.wireMapper().build().getFactory();

  private IdFields() {}

  /** Returns a copy of the request in which each ID is replaced. */
  static ApiRequest replace(ApiRequest request, Replacer replacer) {
    Map<String, String> path = new HashMap<>(request.path());
    path.replaceAll((name, id) -> replace(name, true, id, replacer));
    Map<String, String> query = new HashMap<>();
    for (String name : request.query().keySet()) {
      query.put(name, replaceInQuery(name, request.query().getOrDefault(name, ""), replacer));
    }
    return request.withInput(path, query, replaceInBody(request.body(), replacer));
  }

  /** Decodes an ID in a header or a list, where some characters of an external ID cannot appear. */
  static String percentDecode(String id, String name) {
    try {
      return URLDecoder.decode(id.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid(name + " has a malformed percent-encoding. Send % as %25.");
    }
  }

  private static String replace(
      @Nullable String name, boolean isInPath, String id, Replacer replacer) {
    if (name == null || !(USERS.contains(name) || ROOMS.contains(name))) {
      return id;
    }
    Kind kind = USERS.contains(name) ? Kind.USER : Kind.ROOM;
    return replacer.replace(new Field(kind, name, isInPath), id);
  }

  private static String replaceInQuery(String name, String value, Replacer replacer) {
    Pattern format = LISTS.get(name);
    if (format == null) {
      return replace(name, false, value, replacer);
    }
    return Stream.of(value.split(",", -1))
        .map(
            item -> {
              var match = format.matcher(item);
              return match.matches()
                  ? replace(name, false, percentDecode(match.group(1), name), replacer)
                      + item.substring(match.end(1))
                  : item;
            })
        .collect(Collectors.joining(","));
  }

  /** Copies tokens instead of a tree, so that the handler sees the same numbers and duplicates. */
  private static Buffer replaceInBody(Buffer body, Replacer replacer) {
    ByteArrayOutputStream copy = new ByteArrayOutputStream(body.length());
    try (JsonParser in = JSON.createParser(body.getBytes());
        JsonGenerator out = JSON.createGenerator(copy)) {
      if (in.nextToken() != JsonToken.START_OBJECT) {
        return body;
      }
      do {
        copyToken(in, out, replacer);
      } while (in.nextToken() != null);
    } catch (IOException notJson) {
      return body; // The handler expects a file, or reports the error.
    }
    return Buffer.buffer(copy.toByteArray());
  }

  private static void copyToken(JsonParser in, JsonGenerator out, Replacer replacer)
      throws IOException {
    JsonStreamContext context = in.getParsingContext();
    JsonToken token = in.currentToken();
    if (token.isNumeric()) {
      out.writeNumber(in.getText());
    } else if (token == JsonToken.VALUE_STRING && !isOpaque(context)) {
      String name = (context.inArray() ? context.getParent() : context).getCurrentName();
      out.writeString(replace(name, false, in.getText(), replacer));
    } else if (token == JsonToken.FIELD_NAME
        && KEYED_BY_ID.equals(context.getParent().getCurrentName())
        && !isOpaque(context)) {
      out.writeFieldName(replace(KEYED_BY_ID, false, in.getText(), replacer));
    } else {
      out.copyCurrentEvent(in);
    }
  }

  private static boolean isOpaque(@Nullable JsonStreamContext context) {
    return context != null
        && ((context.hasCurrentName() && OPAQUE.contains(context.getCurrentName()))
            || isOpaque(context.getParent()));
  }
}
