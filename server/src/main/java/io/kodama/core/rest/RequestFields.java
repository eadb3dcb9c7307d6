package io.kodama.core.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.protocol.ApplicationData;
import io.kodama.model.Button;
import io.kodama.model.DeviceId;
import io.kodama.model.EventPublishers;
import io.kodama.model.FileId;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.Times;
import io.kodama.model.UserId;
import io.kodama.model.VisibleText;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.i18n.Language;
import io.kodama.platform.i18n.Languages;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates request fields. Each method returns the value or throws a {@link ApiException}. */
public final class RequestFields {

  /** Maximum length of a room name, in code points. */
  static final int MAX_ROOM_NAME_LENGTH = 100;

  /** The default name of a channel. */
  static final String DEFAULT_CHANNEL_NAME = "channel";

  private static final int MAX_URL_LENGTH = 2_000;

  private static final Pattern UUID_PATTERN =
      Pattern.compile(
          "[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}");

  private RequestFields() {}

  public static <T> T required(@Nullable T value, String name) {
    if (value == null) {
      throw ApiException.invalid(name + " is required");
    }
    return value;
  }

  /** Runs the validation of a structured value, and names its field in any error. */
  public static <T> T within(String name, Supplier<T> validation) {
    try {
      return validation.get();
    } catch (ApiException problem) {
      throw problem.detail().contains(name)
          ? problem
          : ApiException.of(problem.code(), name + ": " + problem.detail());
    }
  }

  public static String username(@Nullable String text) {
    return AccountRules.username(required(text, "username"))
        .orElseThrow(RequestFields::invalidUsername);
  }

  /** Validates the username of a new account. */
  public static String newUsername(@Nullable String text) {
    return AccountRules.newUsername(required(text, "username"))
        .orElseThrow(RequestFields::invalidUsername);
  }

  public static ApiException invalidUsername() {
    return ApiException.invalid(
        "username must have 1 to 64 letters, digits or . _ - and start with a letter or digit");
  }

  public static String displayName(String text) {
    return AccountRules.displayName(text)
        .orElseThrow(
            () ->
                ApiException.invalid(
                    "display_name must have 1 to 64 characters, at least one of them visible, and"
                        + " no control characters"));
  }

  /** Validates an email address. An empty string means no address. */
  public static String email(String text) {
    return text.isEmpty()
        ? text
        : AccountRules.email(text)
            .orElseThrow(
                () ->
                    ApiException.invalid("email must be a valid address such as name@example.com"));
  }

  /** Validates the URL of a bot or an outgoing webhook. */
  public static String url(String text) {
    if (text.length() > MAX_URL_LENGTH) {
      throw ApiException.invalid("url must have at most " + MAX_URL_LENGTH + " characters");
    }
    URI url;
    try {
      url = URI.create(text.strip());
    } catch (IllegalArgumentException e) {
      throw invalidUrl("url is not a valid URL");
    }
    if (!"https".equals(url.getScheme()) && !"http".equals(url.getScheme())) {
      throw invalidUrl("url must start with https:// and include a host");
    }
    if (url.getRawAuthority() != null && url.getRawAuthority().contains("@")) {
      throw invalidUrl(
          "url must not contain a username or password. Verify the request's signature instead.");
    }
    if (url.getHost() == null) {
      throw invalidUrl(
          "url must include a host name of ASCII letters, digits, hyphens and dots, or an IP address");
    }
    return url.toString();
  }

  private static ApiException invalidUrl(String detail) {
    return ApiException.invalid(detail).withReason(ErrorReason.INVALID_URL);
  }

  /** Validates the buttons of a message. */
  public static List<Button> buttons(@Nullable List<@Nullable ButtonFields> requested) {
    List<Button> buttons = new ArrayList<>();
    for (ButtonFields one : requested == null ? List.<@Nullable ButtonFields>of() : requested) {
      buttons.add(required(one, "buttons").button());
    }
    if (!Button.areValid(buttons)) {
      throw ApiException.invalid(
          "buttons must have at most %d items, each with a unique id and a label of 1 to %d characters"
              .formatted(Button.MAX_PER_MESSAGE, Button.MAX_LENGTH));
    }
    return List.copyOf(buttons);
  }

  /** A button in a request body. */
  public record ButtonFields(@Nullable String id, @Nullable String label, @Nullable String style) {

    private Button button() {
      return new Button(required(id, "buttons.id"), required(label, "buttons.label"), style(style));
    }

    private static Button.@Nullable Style style(@Nullable String word) {
      return switch (word) {
        case null -> null;
        case "primary" -> Button.Style.PRIMARY;
        case "danger" -> Button.Style.DANGER;
        default -> throw ApiException.invalid("buttons.style must be primary or danger");
      };
    }
  }

  /** Returns the tag of the supported language that best matches a BCP 47 tag. Null is English. */
  public static String language(@Nullable String text) {
    if (text == null) {
      return Languages.ENGLISH.tag();
    }
    return Languages.find(text)
        .orElseThrow(
            () ->
                ApiException.invalid(
                    "language must be one of "
                        + Languages.ALL.stream().map(Language::tag).toList()))
        .tag();
  }

  public static String newPassword(@Nullable String text, String name) {
    String password = required(text, name);
    if (!AccountRules.isValidPassword(password)) {
      throw ApiException.invalid(name + " must have 8 to 256 characters");
    }
    return password;
  }

  public static @Nullable DeviceId deviceOrNull(@Nullable String text) {
    return text == null ? null : device(text);
  }

  public static DeviceId device(String text) {
    if (!DeviceId.isValid(text)) {
      throw ApiException.invalid(DeviceId.RULE);
    }
    return new DeviceId(text);
  }

  /** Returns the allowed constant with this lowercase name. */
  public static <E extends Enum<E>> E oneOf(@Nullable String text, String name, Set<E> allowed) {
    List<E> values = List.copyOf(allowed);
    List<String> names =
        values.stream().map(value -> value.name().toLowerCase(Locale.ROOT)).toList();
    int index = names.indexOf(required(text, name));
    if (index < 0) {
      throw ApiException.invalid(name + " must be one of: " + String.join(", ", names));
    }
    return values.get(index);
  }

  public static UUID clientId(String text) {
    if (!UUID_PATTERN.matcher(text).matches()) {
      throw ApiException.invalid("client_id must be a UUID in canonical form");
    }
    return UUID.fromString(text);
  }

  public static RoomType roomType(@Nullable String text) {
    return switch (required(text, "room_type")) {
      case "direct" -> RoomType.DIRECT;
      case "group" -> RoomType.GROUP;
      case "channel" -> RoomType.CHANNEL;
      default -> throw ApiException.invalid("room_type must be direct, group or channel");
    };
  }

  public static EventPublishers eventsFrom(String text) {
    return switch (text) {
      case "members" -> EventPublishers.MEMBERS;
      case "admins" -> EventPublishers.ADMINS;
      case "backend" -> EventPublishers.BACKEND;
      default -> throw ApiException.invalid("events_from must be members, admins or backend");
    };
  }

  /**
   * Returns the name for a room of this type. A channel always has one, because users search
   * channels by name. It is optional for a group, and a direct room has none.
   */
  public static @Nullable String roomName(@Nullable String text, RoomType type) {
    return switch (type) {
      case DIRECT -> {
        if (text != null && !text.isEmpty()) {
          throw ApiException.invalid("A direct room cannot have a name. Omit name.");
        }
        yield null;
      }
      case GROUP -> text == null ? null : roomName(text);
      case CHANNEL -> text == null ? DEFAULT_CHANNEL_NAME : roomName(text);
    };
  }

  public static String roomName(String text) {
    String name = VisibleText.normalizeName(text);
    boolean wellFormed =
        !VisibleText.isBlank(name)
            && name.codePointCount(0, name.length()) <= MAX_ROOM_NAME_LENGTH
            && name.codePoints().noneMatch(Character::isISOControl);
    if (!wellFormed) {
      throw ApiException.invalid(
          "name must have 1 to "
              + MAX_ROOM_NAME_LENGTH
              + " characters, at least one of them visible, and no control characters");
    }
    return name;
  }

  public static String topic(String text) {
    String topic = text.strip();
    if (topic.codePointCount(0, topic.length()) > Room.MAX_TOPIC_LENGTH
        || topic.chars().anyMatch(c -> Character.isISOControl(c) && c != '\n')) {
      throw ApiException.invalid(
          "topic must have at most %d characters, and no control characters except line feeds"
              .formatted(Room.MAX_TOPIC_LENGTH));
    }
    return topic;
  }

  /** Parses user ids, removing duplicates and preserving order. */
  public static Set<UserId> users(@Nullable List<@Nullable String> ids, String name) {
    Set<UserId> users = new LinkedHashSet<>();
    for (String id : ids == null ? List.<@Nullable String>of() : ids) {
      users.add(user(id, name));
    }
    return users;
  }

  public static RoomId room(String id, String name) {
    return RoomId.parse(id).orElseThrow(() -> ApiException.invalid(name + " must be a room ID"));
  }

  public static UserId user(@Nullable String id, String name) {
    return UserId.parse(id == null ? "" : id)
        .orElseThrow(() -> ApiException.invalid(name + " contains an invalid user ID"));
  }

  /** Parses file ids, removing duplicates and preserving order. */
  public static List<FileId> files(@Nullable List<@Nullable String> ids) {
    Set<FileId> files = new LinkedHashSet<>();
    for (String id : ids == null ? List.<@Nullable String>of() : ids) {
      files.add(
          FileId.parse(id == null ? "" : id)
              .orElseThrow(() -> ApiException.invalid("file_ids contains an invalid file ID")));
    }
    return List.copyOf(files);
  }

  public static long seq(@Nullable Long value, String name) {
    long seq = required(value, name);
    if (seq < 0) {
      throw ApiException.invalid(name + " must not be negative");
    }
    return seq;
  }

  /** Like {@link #time}, but returns null if the text is absent or empty. */
  public static @Nullable Instant optionalTime(@Nullable String text, String name) {
    return text == null || text.isEmpty() ? null : time(text, name);
  }

  /** Parses an RFC 3339 time from 1970 to 9999. */
  public static Instant time(String text, String name) {
    Instant time =
        Times.parse(text)
            .orElseThrow(
                () -> ApiException.invalid(name + " must be a time such as 2026-05-01T12:00:00Z"));
    if (time.isBefore(Instant.EPOCH)) {
      throw ApiException.invalid(name + " must be between the years 1970 and 9999");
    }
    return time.truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns the {@code data} field, or null if it was not sent. */
  public static @Nullable JsonNode data(@Nullable JsonNode sent) {
    return data(sent, "data");
  }

  /** Returns a field that holds application data, or null if it was not sent. */
  public static @Nullable JsonNode data(@Nullable JsonNode sent, String name) {
    if (sent == null || sent.isNull()) {
      return null;
    }
    if (!ApplicationData.isValid(sent)) {
      throw ApiException.invalid(ApplicationData.requirement(name));
    }
    return sent;
  }
}
