package io.kodama.feature.notifications;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.api.RoomNotificationsView;
import io.kodama.core.api.ScheduleFields;
import io.kodama.core.audit.Exemption;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.RoomNotificationSettings;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.DeviceStore.NotificationPreferences;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.feature.notifications.store.NotificationOptionStore;
import io.kodama.model.NotificationLevel;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Manages a user's notification settings, both global and per room. */
public record NotificationSettingsRoutes(
    DeviceStore devices,
    NotificationOptionStore options,
    RoomChangePublisher publisher,
    InstantSource clock)
    implements Routes {

  private static final ScheduleFields QUIET_HOURS = new ScheduleFields("quiet_hours", "22:30");

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me/notifications", USER_READ, this::getGlobalSettings),
        Endpoint.of("PUT", "/users/me/notifications", USER_WRITE, this::putGlobalSettings)
            .readOnly(readOnlyFields())
            .notAudited(Exemption.PERSONAL),
        Endpoint.of("GET", "/rooms/:room_id/notifications", USER_READ, this::getRoomSettings),
        Endpoint.of("PUT", "/rooms/:room_id/notifications", USER_WRITE, this::putRoomSettings)
            .notAudited(Exemption.PERSONAL));
  }

  private static ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inUpdate("keywords large_channel_level paused_until")
        .instead("keywords", "PUT /users/me/notifications/keywords")
        .instead("paused_until", "PUT /users/me/notifications/pause")
        .instead("large_channel_level", "PUT /users/me/notifications/large-channels");
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.USER_STATE, "notifications", "/users/me/notifications"));
  }

  public record GlobalSettings(@Nullable String level, @Nullable QuietHoursFields quietHours) {

    static GlobalSettings of(NotificationPreferences settings) {
      QuietHours quiet = settings.quiet();
      return new GlobalSettings(
          wireName(settings.level()),
          quiet == null
              ? null
              : new QuietHoursFields(
                  quiet.from().toString(),
                  quiet.to().toString(),
                  quiet.zone().getId(),
                  quiet.days().isEmpty()
                      ? null
                      : quiet.days().stream().sorted().map(DayOfWeek::getValue).toList()));
    }
  }

  record AccountSettingsView(
      @JsonUnwrapped GlobalSettings replaceable,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> keywords,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant pausedUntil,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String largeChannelLevel) {

    static AccountSettingsView of(NotificationOptionStore.AccountSettings settings) {
      NotificationLevel level = settings.largeChannelLevel();
      return new AccountSettingsView(
          GlobalSettings.of(settings.preferences()),
          settings.keywords(),
          settings.pausedUntil(),
          level == null ? null : wireName(level));
    }
  }

  record QuietHoursFields(
      @Nullable String from,
      @Nullable String to,
      @Nullable String timeZone,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<@Nullable Integer> days) {

    QuietHours toQuietHours() {
      QuietHours hours =
          new QuietHours(
              QUIET_HOURS.time(from, "from"),
              QUIET_HOURS.time(to, "to"),
              QUIET_HOURS.timeZone(timeZone),
              days == null
                  ? Set.of()
                  : days.stream().map(QUIET_HOURS::day).collect(Collectors.toSet()));
      if (hours.from().equals(hours.to())) {
        throw ApiException.invalid("quiet_hours must start and end at different times");
      }
      return hours;
    }
  }

  public record RoomSettingsRequest(@Nullable String level, @Nullable String mutedUntil) {}

  private ApiResponse getGlobalSettings(ApiRequest request) {
    return ApiResponse.ok(AccountSettingsView.of(options.get(request.userId(), clock.instant())));
  }

  private ApiResponse putGlobalSettings(ApiRequest request) {
    GlobalSettings body = request.body(GlobalSettings.class);
    QuietHoursFields quiet = body.quietHours();
    devices.setPreferences(
        request.userId(),
        new NotificationPreferences(
            parseLevel(RequestFields.required(body.level(), "level")),
            quiet == null ? null : quiet.toQuietHours()));
    publisher.publishStateChange(request.userId(), Topic.SETTINGS, null);
    return ApiResponse.noContent();
  }

  private ApiResponse getRoomSettings(ApiRequest request) {
    RoomNotificationSettings settings =
        devices
            .findRoomPreferences(request.roomInPath(), request.userId())
            .orElseThrow(RoomAccess::notFound);
    return ApiResponse.ok(RoomNotificationsView.of(settings));
  }

  private ApiResponse putRoomSettings(ApiRequest request) {
    RoomSettingsRequest body = request.body(RoomSettingsRequest.class);
    RoomNotificationSettings settings =
        new RoomNotificationSettings(
            body.level() == null ? null : parseLevel(body.level()),
            body.mutedUntil() == null ? null : parseInstant(body.mutedUntil()));
    if (!devices.setRoomPreferences(request.roomInPath(), request.userId(), settings)) {
      throw RoomAccess.notFound();
    }
    publisher.publishStateChange(request.userId(), Topic.ROOM_SETTINGS, request.roomInPath());
    return ApiResponse.noContent();
  }

  private static String wireName(NotificationLevel level) {
    return level.name().toLowerCase(Locale.ROOT);
  }

  private static NotificationLevel parseLevel(String name) {
    return switch (name) {
      case "all" -> NotificationLevel.ALL;
      case "mentions" -> NotificationLevel.MENTIONS;
      case "none" -> NotificationLevel.NONE;
      default -> throw ApiException.invalid("level must be all, mentions or none");
    };
  }

  /** Parses a time, restricted to years that every store and client can represent. */
  private static Instant parseInstant(String text) {
    try {
      Instant instant = Instant.parse(text);
      if (instant.isAfter(Instant.EPOCH)
          && instant.isBefore(Instant.parse("9999-01-01T00:00:00Z"))) {
        return instant;
      }
    } catch (DateTimeParseException e) {
      throw ApiException.invalid("muted_until must be a time such as 2026-05-01T12:00:00Z");
    }
    throw ApiException.invalid("muted_until is out of range");
  }
}
