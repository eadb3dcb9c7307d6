package io.kodama.core.rest;

import io.kodama.core.store.Actor;
import io.kodama.model.DeviceId;
import io.kodama.model.Ids;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request as its handler sees it: the caller and the request data. Accessors throw a {@link
 * Problem} for invalid input.
 *
 * @param address the client's IP address, used for rate limits
 * @param client the {@code User-Agent} header
 * @param server the origin that the caller used, such as {@code https://chat.example}
 * @param path the path parameters
 * @param query the first value of each query parameter
 * @param headers the request headers, with case-insensitive names
 * @param stream the body for a streaming endpoint, otherwise null
 */
public record Call(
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

  private static final int MAX_QUERY_TEXT = 256;

  /** Returns the calling user. Use only in endpoints that require a user. */
  public Caller.Person person() {
    return switch (caller) {
      case Caller.Person person -> person;
      case Caller.Application application -> throw Problem.notAllowed("this needs a user");
      case Caller.Anonymous anonymous -> throw Problem.notAllowed("this needs a user");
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

  public UserId userId() {
    return person().userId();
  }

  public <T> T body(Class<T> type) {
    return Json.read(body.getBytes(), type);
  }

  public RoomId roomInPath() {
    return RoomId.parse(path.getOrDefault("room_id", ""))
        .orElseThrow(() -> Problem.notFound("room"));
  }

  /**
   * Returns the sequence number in the path. An invalid value yields 0, which matches no message.
   */
  public long seqInPath() {
    return idInPath("seq");
  }

  public UserId userInPath() {
    return UserId.parse(path.getOrDefault("user_id", ""))
        .orElseThrow(() -> Problem.notFound("user"));
  }

  /** Returns a numeric id from the path. An invalid value yields 0, which matches nothing. */
  public long idInPath(String name) {
    return Ids.parse(path.getOrDefault(name, "")).orElse(0L);
  }

  /** Returns a query parameter of at most 256 code points. */
  public @Nullable String text(String name) {
    return text(name, MAX_QUERY_TEXT);
  }

  /** Returns a query parameter of at most {@code maximum} code points. */
  public @Nullable String text(String name, int maximum) {
    String value = query.get(name);
    if (value != null
        && (value.codePointCount(0, value.length()) > maximum || !Json.isText(value))) {
      throw Problem.invalid(name + " must be text of at most " + maximum + " characters");
    }
    return value;
  }

  /** Returns the {@code limit} parameter, which must be between 1 and {@code maximum}. */
  public int limit(int maximum, int whenAbsent) {
    Long value = number("limit");
    if (value == null) {
      return whenAbsent;
    }
    if (value < 1 || value > maximum) {
      throw Problem.invalid("limit must be 1 to " + maximum);
    }
    return value.intValue();
  }

  /** Returns a boolean query parameter, which defaults to false. */
  public boolean flag(String name) {
    return switch (query.getOrDefault(name, "false")) {
      case "true" -> true;
      case "false" -> false;
      default -> throw Problem.invalid(name + " must be true or false");
    };
  }

  /** Returns a non-negative integer query parameter, or null if it is absent. */
  public @Nullable Long number(String name) {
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
      throw Problem.invalid(name + " is too large");
    }
    throw Problem.invalid(name + " must be a whole number that is not negative");
  }

  /** Returns the given device, or the token's device if none is given. */
  public DeviceId device(@Nullable String named) {
    DeviceId device = named == null ? person().deviceId() : Fields.device(named);
    if (device == null) {
      throw Problem.invalid("device_id is missing, and the token is not bound to a device");
    }
    return device;
  }
}
