package io.kodama.feature.notifications.store;

import io.kodama.core.room.RoomNotificationSettings;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.DeviceId;
import io.kodama.model.NotificationLevel;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Users' devices, push subscriptions and notification preferences. */
public record DeviceStore(ChatDatabase database) {

  /**
   * The maximum number of push subscriptions per user. Each message costs one request per
   * subscription.
   */
  public static final int MAX_SUBSCRIPTIONS = 20;

  public static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql LIST_DEVICES = Sql.of("list_devices");
  private static final Sql FREE_ADDRESS = Sql.of("delete_push_address");
  private static final Sql UPSERT_PUSH_DEVICE = Sql.of("upsert_push_device");
  private static final Sql TRIM = Sql.of("trim_push_devices");

  private static final Sql UNSUBSCRIBE = Sql.of("delete_push_device");
  private static final Sql DELETE_INVALID_PUSH_DEVICE = Sql.of("delete_invalid_push_device");

  private static final Sql UPSERT_NOTIFICATION_SETTINGS = Sql.of("upsert_notification_settings");
  private static final Sql FIND_ROOM_PREFERENCES = Sql.of("find_room_preferences");
  private static final Sql UPDATE_ROOM_PREFERENCES = Sql.of("update_room_preferences");

  /** Returns the devices that have a session or a push subscription, ordered by ID. */
  public List<Device> list(UserId user) {
    return database
        .query(LIST_DEVICES)
        .set("user_id", user)
        .all(
            row ->
                new Device(
                    new DeviceId(row.getString(1)),
                    SqlValues.instantOrNull(row, 2),
                    row.getString(3) == null ? null : parsePushKind(row.getString(3))));
  }

  /**
   * Creates or replaces a device's push subscription. Removes the same address from any other
   * device or user, because a browser has one address for all users. Above {@link
   * #MAX_SUBSCRIPTIONS}, the least recently registered subscription is deleted.
   *
   * @param sessionDevice the device whose session makes the request; the subscription ends with
   *     that session. Null for none
   */
  public void subscribe(
      UserId user,
      DeviceId device,
      @Nullable DeviceId sessionDevice,
      Subscription subscription,
      Instant now) {
    database.transact(
        "subscribe a device",
        connection -> {
          FREE_ADDRESS
              .on(connection)
              .set("kind", subscription.kind())
              .set("address", subscription.address())
              .set("user_id", user)
              .set("device_id", device.value())
              .update();
          UPSERT_PUSH_DEVICE
              .on(connection)
              .set("user_id", user)
              .set("device_id", device.value())
              .set("kind", subscription.kind())
              .set("address", subscription.address())
              .set("public_key", subscription.publicKey())
              .set("secret", subscription.secret())
              .set("language", subscription.language())
              .set("sign_in", sessionDevice == null ? null : sessionDevice.value())
              .set("now", now)
              .set("payload", subscription.payload())
              .update();
          TRIM.on(connection).set("user_id", user).set("kept", MAX_SUBSCRIPTIONS).update();
          return MessageConsumer.startCheckpoints(connection, MessageConsumer.Purpose.PUSH, user);
        });
  }

  /** Deletes a device's push subscription, if it has one. */
  public void unsubscribe(UserId user, DeviceId device) {
    database.query(UNSUBSCRIBE).set("user_id", user).set("device_id", device.value()).update();
  }

  /**
   * Deletes a subscription whose address the push service reports as invalid.
   *
   * @param since when the service detected this; null for now
   * @return false if the subscription is kept because the device has since subscribed again or has
   *     another address
   */
  public boolean deleteInvalidSubscription(
      UserId user, DeviceId device, String address, @Nullable Instant since) {
    return database
        .query(DELETE_INVALID_PUSH_DEVICE)
        .set("user_id", user)
        .set("device_id", device.value())
        .set("address", address)
        .set("gone_since", since)
        .updateAny();
  }

  public void setPreferences(UserId user, NotificationPreferences preferences) {
    QuietHours quiet = preferences.quiet();
    database
        .query(UPSERT_NOTIFICATION_SETTINGS)
        .set("user_id", user)
        .set("notify", preferences.level())
        .set("quiet_from", quiet == null ? null : quiet.from())
        .set("quiet_to", quiet == null ? null : quiet.to())
        .set("time_zone", (quiet == null ? ZoneOffset.UTC : quiet.zone()).getId())
        .set("quiet_days", quiet == null ? null : Rows.encodeDays(quiet.days()))
        .update();
  }

  /** Returns a member's preferences for a room, or empty if the user is not a member. */
  public Optional<RoomNotificationSettings> findRoomPreferences(RoomId room, UserId user) {
    return database
        .query(FIND_ROOM_PREFERENCES)
        .set("room_id", room)
        .set("user_id", user)
        .one(RoomNotificationSettings::read);
  }

  /** Stores a member's preferences for a room. Returns false if the user is not a member. */
  public boolean setRoomPreferences(
      RoomId room, UserId user, RoomNotificationSettings preferences) {
    NotificationLevel level = preferences.level();
    Instant mutedUntil = preferences.mutedUntil();
    return database
        .query(UPDATE_ROOM_PREFERENCES)
        .set("notify", level == null ? null : SqlValues.toColumnValue(level))
        .set("muted_until", mutedUntil)
        .set("room_id", room)
        .set("user_id", user)
        .updateAny();
  }

  static Subscription readSubscription(ResultSet row) throws SQLException {
    return new Subscription(
        parsePushKind(row.getString("kind")),
        row.getString("address"),
        row.getString("public_key"),
        row.getString("secret"),
        row.getString("language"),
        Payload.valueOf(row.getString("payload").toUpperCase(Locale.ROOT)));
  }

  static PushKind parsePushKind(String value) {
    return PushKind.valueOf(value.toUpperCase(Locale.ROOT));
  }

  static NotificationLevel parseLevel(String value) {
    return NotificationLevel.valueOf(value.toUpperCase(Locale.ROOT));
  }

  static @Nullable QuietHours readQuietHours(ResultSet row) throws SQLException {
    LocalTime from = row.getObject("quiet_from", LocalTime.class);
    return from == null
        ? null
        : new QuietHours(
            from,
            row.getObject("quiet_to", LocalTime.class),
            ZoneId.of(row.getString("time_zone")),
            Rows.decodeDays(row.getString("quiet_days")));
  }

  /**
   * A device.
   *
   * @param signedInAt null if the device has only a push subscription, because its user's tokens
   *     come from an application's backend
   * @param pushKind null if it has no push subscription
   */
  public record Device(
      DeviceId deviceId, @Nullable Instant signedInAt, @Nullable PushKind pushKind) {}

  /** Determines what displays a push message on an Android device. */
  public enum Payload {
    /** The system displays it, without support from the app. */
    NOTIFICATION,
    /** The app displays it. */
    DATA
  }

  /**
   * A push subscription.
   *
   * @param address the device's address at the push service: a URL for {@link PushKind#WEBPUSH},
   *     otherwise a token
   * @param publicKey the browser's P-256 point, base64url; null for other kinds
   * @param secret the 16-byte secret shared with the browser, base64url; null for other kinds
   * @param language the BCP 47 tag of the language of notifications
   * @param payload the message type for {@link PushKind#FCM}
   */
  public record Subscription(
      PushKind kind,
      String address,
      @Nullable String publicKey,
      @Nullable String secret,
      String language,
      Payload payload) {

    /** Creates a subscription whose notifications the system displays. */
    public Subscription(
        PushKind kind,
        String address,
        @Nullable String publicKey,
        @Nullable String secret,
        String language) {
      this(kind, address, publicKey, secret, language, Payload.NOTIFICATION);
    }

    /** Omits the values that would let a third party send notifications to the device. */
    @Override
    public String toString() {
      return "Subscription[" + kind + "]";
    }
  }

  /**
   * A user's global notification preferences.
   *
   * @param quiet null for no quiet hours
   */
  public record NotificationPreferences(NotificationLevel level, @Nullable QuietHours quiet) {}

  /**
   * Daily hours during which notifications are deferred. They are sent afterwards if the messages
   * are still unread.
   *
   * @param to on the next day if it is not after {@code from}
   * @param days days that are quiet from midnight to midnight, such as a weekend
   */
  public record QuietHours(LocalTime from, LocalTime to, ZoneId zone, Set<DayOfWeek> days) {

    /** The maximum number of quiet periods in a week. */
    private static final int MAX_PERIODS = 2 * DayOfWeek.values().length;

    public QuietHours {
      days = Set.copyOf(days);
    }

    /**
     * Returns the end of the quiet period that contains a time, or empty if the time is not quiet.
     */
    public Optional<Instant> endAt(Instant time) {
      Instant end = time;
      for (int i = 0; i < MAX_PERIODS; i++) {
        // Periods can be adjacent: a night, then a quiet day, then the next night.
        Instant next = periodEndAt(end.atZone(zone));
        if (!next.isAfter(end)) {
          break;
        }
        end = next;
      }
      return end.equals(time) ? Optional.empty() : Optional.of(end);
    }

    /**
     * Returns the end of the current quiet day or quiet hours, or the given time if it is not
     * quiet.
     */
    private Instant periodEndAt(ZonedDateTime localTime) {
      if (days.contains(localTime.getDayOfWeek())) {
        return localTime.toLocalDate().plusDays(1).atStartOfDay(zone).toInstant();
      }
      LocalTime clock = localTime.toLocalTime();
      boolean overnight = !from.isBefore(to);
      boolean begun = !clock.isBefore(from);
      boolean quiet = overnight ? begun || clock.isBefore(to) : begun && clock.isBefore(to);
      return quiet
          ? localTime
              .toLocalDate()
              .plusDays(overnight && begun ? 1 : 0)
              .atTime(to)
              .atZone(zone)
              .toInstant()
          : localTime.toInstant();
    }
  }
}
