package io.kodama.feature.notifications;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.Announcements;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomNotificationsView;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.RoomWishes;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.feature.notifications.store.DeviceStore.Wishes;
import io.kodama.model.Notify;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Manages a user's notification settings, both global and per room. */
public final class NotificationRoutes implements Routes {

  private static final Pattern TIME = Pattern.compile("([01][0-9]|2[0-3]):[0-5][0-9]");

  private final DeviceStore devices;
  private final Announcements announcements;

  public NotificationRoutes(DeviceStore devices, Announcements announcements) {
    this.devices = devices;
    this.announcements = announcements;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me/notifications", USER_READ, this::general),
        Endpoint.of("PUT", "/users/me/notifications", USER_WRITE, this::setGeneral),
        Endpoint.of("GET", "/rooms/:room_id/notifications", USER_READ, this::ofRoom),
        Endpoint.of("PUT", "/rooms/:room_id/notifications", USER_WRITE, this::setOfRoom));
  }

  public record General(@Nullable String level, @Nullable Quiet quietHours) {

    static General of(Wishes wishes) {
      QuietHours quiet = wishes.quiet();
      return new General(
          word(wishes.level()),
          quiet == null
              ? null
              : new Quiet(
                  quiet.from().toString(),
                  quiet.to().toString(),
                  quiet.zone().getId(),
                  quiet.days().isEmpty()
                      ? null
                      : quiet.days().stream().sorted().map(DayOfWeek::getValue).toList()));
    }
  }

  record Quiet(
      @Nullable String from,
      @Nullable String to,
      @Nullable String timeZone,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<@Nullable Integer> days) {

    QuietHours hours() {
      QuietHours hours =
          new QuietHours(
              time(from, "quiet_hours.from"),
              time(to, "quiet_hours.to"),
              zone(timeZone),
              days == null
                  ? Set.of()
                  : days.stream().map(NotificationRoutes::day).collect(Collectors.toSet()));
      if (hours.from().equals(hours.to())) {
        throw Problem.invalid("quiet_hours must begin and end at different times");
      }
      return hours;
    }
  }

  public record SetOfRoom(@Nullable String level, @Nullable String mutedUntil) {}

  private Answer general(Call call) {
    return Answer.ok(General.of(devices.wishes(call.userId())));
  }

  private Answer setGeneral(Call call) {
    General body = call.body(General.class);
    Quiet quiet = body.quietHours();
    devices.setWishes(
        call.userId(),
        new Wishes(
            level(Fields.required(body.level(), "level")), quiet == null ? null : quiet.hours()));
    announcements.stateChanged(call.userId(), Topic.SETTINGS, null);
    return Answer.done();
  }

  private Answer ofRoom(Call call) {
    RoomWishes wishes =
        devices.roomWishes(call.roomInPath(), call.userId()).orElseThrow(RoomAccess::absent);
    return Answer.ok(RoomNotificationsView.of(wishes));
  }

  private Answer setOfRoom(Call call) {
    SetOfRoom body = call.body(SetOfRoom.class);
    RoomWishes wishes =
        new RoomWishes(
            body.level() == null ? null : level(body.level()),
            body.mutedUntil() == null ? null : instant(body.mutedUntil()));
    if (!devices.setRoomWishes(call.roomInPath(), call.userId(), wishes)) {
      throw RoomAccess.absent();
    }
    announcements.stateChanged(call.userId(), Topic.ROOM_SETTINGS, call.roomInPath());
    return Answer.done();
  }

  private static String word(Notify level) {
    return level.name().toLowerCase(Locale.ROOT);
  }

  private static Notify level(String word) {
    return switch (word) {
      case "all" -> Notify.ALL;
      case "mentions" -> Notify.MENTIONS;
      case "none" -> Notify.NONE;
      default -> throw Problem.invalid("level must be all, mentions or none");
    };
  }

  private static LocalTime time(@Nullable String text, String name) {
    if (!TIME.matcher(Fields.required(text, name)).matches()) {
      throw Problem.invalid(name + " must be a time such as 22:30");
    }
    return LocalTime.parse(text);
  }

  private static DayOfWeek day(@Nullable Integer number) {
    if (number == null || number < 1 || number > 7) {
      throw Problem.invalid("quiet_hours.days are numbers from 1, Monday, to 7, Sunday");
    }
    return DayOfWeek.of(number);
  }

  private static ZoneId zone(@Nullable String text) {
    try {
      return ZoneId.of(Fields.required(text, "quiet_hours.time_zone"));
    } catch (DateTimeException e) {
      throw Problem.invalid("quiet_hours.time_zone must be a time zone such as Asia/Tokyo");
    }
  }

  /** Parses a time, restricted to years that every store and client can represent. */
  private static Instant instant(String text) {
    try {
      Instant instant = Instant.parse(text);
      if (instant.isAfter(Instant.EPOCH)
          && instant.isBefore(Instant.parse("9999-01-01T00:00:00Z"))) {
        return instant;
      }
    } catch (DateTimeParseException e) {
      throw Problem.invalid("muted_until must be a time such as 2026-05-01T12:00:00Z");
    }
    throw Problem.invalid("muted_until is out of range");
  }
}
