package io.kodama.core.rest;

import io.kodama.core.store.Actor;
import io.kodama.core.store.Viewer;
import io.kodama.model.DeviceId;
import io.kodama.model.Ids;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.http.ClientAddress;
import io.kodama.platform.http.Compression;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A request as its handler sees it: the caller and the request data. Accessors throw a {@link
 * ApiException} for invalid input.
 *
 * @param address the client's IP address, used for rate limits
 * @param client the {@code User-Agent} header
 * @param server the origin that the caller used, such as {@code https://chat.example}
 * @param path the path parameters
 * @param query the query parameters
 * @param headers the request headers, with case-insensitive names
 * @param stream the body for a streaming endpoint, otherwise null
 */
public record ApiRequest(
    Caller caller,
    String address,
    String client,
    String server,
    Map<String, String> path,
    Map<String, String> query,
    Buffer body,
    Headers headers,
    @Nullable BodyStream stream) {

  /** Looks up request headers by name. */
  @FunctionalInterface
  public interface Headers {
    @Nullable String get(String name);
  }

  private static final int MAX_QUERY_TEXT_LENGTH = 256;

  private static final Pattern HANDLING =
      Pattern.compile("(?i)(?:^|,)\\s*+handling\\s*+=\\s*+\"?([^\\s\",;]*+)");

  /** Returns the calling user. Use only in endpoints that require a user. */
  public Caller.Person requireUser() {
    return switch (caller) {
      case Caller.Person person -> person;
      case Caller.Application application ->
          throw ApiException.notAllowed("This operation requires a user.");
      case Caller.Anonymous anonymous ->
          throw ApiException.notAllowed("This operation requires a user.");
    };
  }

  /** Returns the caller as an audit log actor. */
  public Actor actor() {
    return switch (caller) {
      case Caller.Person person -> {
        Caller.Application key = person.application();
        String keyName = key == null ? null : key.keyName();
        yield new Actor(person.userId(), keyName, clientAddress(), person.credential());
      }
      case Caller.Application application ->
          new Actor(null, application.keyName(), clientAddress(), application.credential());
      case Caller.Anonymous _ -> new Actor(null, null, clientAddress());
    };
  }

  /** Returns the client's IP address, or {@code unknown} if a proxy forwarded something else. */
  public String clientAddress() {
    try {
      return InetAddress.ofLiteral(address).getHostAddress();
    } catch (IllegalArgumentException e) {
      return "unknown";
    }
  }

  /** Returns whose share of the server's capacity the request uses: a user, a key or a network. */
  public Object owner() {
    return ownerOf(caller, address);
  }

  static Object ownerOf(Caller caller, String address) {
    return switch (caller) {
      case Caller.Person person -> person.userId();
      case Caller.Application application -> application.credential();
      case Caller.Anonymous _ -> ClientAddress.network(address);
    };
  }

  public UserId userId() {
    return requireUser().userId();
  }

  /** Returns the calling user, for code that returns stored content. */
  public Viewer viewer() {
    return requireUser().viewer();
  }

  /** Returns the same caller's request with another query. */
  ApiRequest withQuery(Map<String, String> other) {
    return withInput(path, other, body);
  }

  /** Returns the same caller's request with other parameters and another body. */
  ApiRequest withInput(Map<String, String> newPath, Map<String, String> newQuery, Buffer newBody) {
    return new ApiRequest(
        caller, address, client, server, newPath, newQuery, newBody, headers, stream);
  }

  /** Returns whether the caller sent {@code Prefer: handling=strict} (RFC 7240, section 4.4). */
  public boolean prefersStrict() {
    String preferences = headers.get("Prefer");
    if (preferences == null) {
      return false;
    }
    Matcher first = HANDLING.matcher(preferences);
    return first.find() && first.group(1).equalsIgnoreCase("strict");
  }

  public <T> T body(Class<T> type) {
    return ApiJson.readRequest(body.getBytes(), type);
  }

  public RoomId roomInPath() {
    return RoomId.parse(path.getOrDefault("room_id", ""))
        .orElseThrow(() -> ApiException.malformedId("room_id"));
  }

  /** Returns the sequence number in the path. */
  public long seqInPath() {
    return idInPath("seq");
  }

  /**
   * Returns the ID that the message in the path must have, or null for any. A restore of the
   * database can give a sequence number to another message.
   */
  public @Nullable MessageId expectedMessageId() {
    String text = query.get("message_id");
    return text == null
        ? null
        : MessageId.parse(text)
            .orElseThrow(() -> ApiException.invalid("message_id must be the ID of a message"));
  }

  /** Returns whether a message meets {@link #expectedMessageId}. */
  public boolean expects(Message message) {
    MessageId expected = expectedMessageId();
    return expected == null || expected.equals(message.messageId());
  }

  public UserId userInPath() {
    return UserId.parse(path.getOrDefault("user_id", ""))
        .orElseThrow(() -> ApiException.malformedId("user_id"));
  }

  /**
   * Returns a text key from the path. One that PostgreSQL rejects yields "", which matches nothing.
   */
  public String keyInPath(String name) {
    String key = path.getOrDefault(name, "");
    return key.contains("\0") ? "" : key;
  }

  /** Returns a numeric id from the path. */
  public long idInPath(String name) {
    return Ids.parse(path.getOrDefault(name, "")).orElseThrow(() -> ApiException.malformedId(name));
  }

  /** Returns a query parameter of at most 256 code points. */
  public @Nullable String queryText(String name) {
    return queryText(name, MAX_QUERY_TEXT_LENGTH);
  }

  /** Returns a query parameter of at most {@code maximum} code points. */
  public @Nullable String queryText(String name, int maximum) {
    String value = query.get(name);
    if (value != null
        && (value.codePointCount(0, value.length()) > maximum || !ApiJson.isText(value))) {
      throw ApiException.invalid(name + " must be text of at most " + maximum + " characters");
    }
    return value;
  }

  /** Returns a query parameter that selects one item of a list, and so excludes other filters. */
  public @Nullable String queryLookup(String name) {
    String value = queryText(name);
    if (value != null && !Set.of(name, "limit").containsAll(query.keySet())) {
      throw ApiException.invalid(name + " cannot be combined with other parameters than limit");
    }
    return value;
  }

  /** Returns a query parameter that is an RFC 3339 time. An empty value is invalid. */
  public @Nullable Instant queryTime(String name) {
    String text = queryText(name);
    return text == null ? null : RequestFields.time(text, name);
  }

  /** Returns the {@code limit} parameter, which must be between 1 and {@code maximum}. */
  public int limit(int maximum, int defaultValue) {
    Long value = queryNumber("limit");
    if (value == null) {
      return defaultValue;
    }
    if (value < 1 || value > maximum) {
      throw ApiException.invalid("limit must be between 1 and " + maximum);
    }
    return value.intValue();
  }

  public boolean acceptsGzip() {
    return Compression.GZIP.isAccepted(headers.get("Accept-Encoding"));
  }

  /** Returns a boolean query parameter, which defaults to false. */
  public boolean queryFlag(String name) {
    return switch (query.getOrDefault(name, "false")) {
      case "true" -> true;
      case "false" -> false;
      default -> throw ApiException.invalid(name + " must be true or false");
    };
  }

  /** Returns a non-negative integer query parameter, or null if it is absent. */
  public @Nullable Long queryNumber(String name) {
    String value = query.get(name);
    if (value == null) {
      return null;
    }
    boolean digits = !value.isEmpty() && value.chars().allMatch(c -> c >= '0' && c <= '9');
    try {
      if (digits) {
        return Long.valueOf(value);
      }
    } catch (NumberFormatException e) {
      throw ApiException.invalid(name + " is too large");
    }
    throw ApiException.invalid(name + " must be a non-negative integer");
  }

  /** Returns the given device, or the token's device if none is given. */
  public DeviceId device(@Nullable String deviceId) {
    DeviceId device = deviceId == null ? requireUser().deviceId() : RequestFields.device(deviceId);
    if (device == null) {
      throw ApiException.invalid(
          "device_id is required because the token is not bound to a device");
    }
    return device;
  }
}
