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
 * One request, as its handler sees it: who asks and what was sent. Reading a part that is not what
 * it should be throws the {@link Problem} that is to be answered.
 *
 * @param address of the client, for limits by address
 * @param client what the client says it is, in {@code User-Agent}
 * @param server what the caller reached the server by, as {@code https://chat.example}
 * @param path the parameters in the path
 * @param query the parameters after the question mark; the first of each name
 * @param headers of the request, whatever their case
 * @param stream the body of a call whose handler reads it itself; null for all others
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

  /** What the request says of itself besides its path. */
  @FunctionalInterface
  public interface Headers {
    @Nullable String get(String name);
  }

  private static final int MAX_QUERY_TEXT = 256;

  /** The user who asks; only in endpoints that require a user. */
  public Caller.Person person() {
    return switch (caller) {
      case Caller.Person person -> person;
      case Caller.Application application -> throw Problem.notAllowed("this needs a user");
      case Caller.Anonymous anonymous -> throw Problem.notAllowed("this needs a user");
    };
  }

  /** The same, for the audit log. */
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

  /** Whatever a proxy passes on for an address, only an address; else {@code unknown}. */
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

  /** The place of a message; 0, which none has, for what can be none. */
  public long seqInPath() {
    return idInPath("seq");
  }

  public UserId userInPath() {
    return UserId.parse(path.getOrDefault("user_id", ""))
        .orElseThrow(() -> Problem.notFound("user"));
  }

  /** An id of something else; 0, which nothing has, for what can be none. */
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

  /** A number of items, within 1 and the maximum. */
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

  /** {@code true} or {@code false}, which it is when absent. */
  public boolean flag(String name) {
    return switch (query.getOrDefault(name, "false")) {
      case "true" -> true;
      case "false" -> false;
      default -> throw Problem.invalid(name + " must be true or false");
    };
  }

  /** A whole number that is not negative. */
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

  /** The device that is named, else the one of the token. */
  public DeviceId device(@Nullable String named) {
    DeviceId device = named == null ? person().deviceId() : Fields.device(named);
    if (device == null) {
      throw Problem.invalid("device_id is missing, and the token is not bound to a device");
    }
    return device;
  }
}
