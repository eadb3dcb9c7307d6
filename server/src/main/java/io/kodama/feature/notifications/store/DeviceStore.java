package io.kodama.feature.notifications.store;

import io.kodama.core.room.RoomWishes;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.DeviceId;
import io.kodama.model.Notify;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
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

/** A user's devices, where notifications reach them, and which the user wants. */
public final class DeviceStore {

  // Devices and what their users want to be notified of, on PostgreSQL.

  /** Most devices of one user that are notified: each message costs a call for each of them. */
  public static final int MAX_SUBSCRIPTIONS = 20;

  private static final Sql DEVICES = Sql.of("devices", "devices_of_user");
  private static final Sql FREE_ADDRESS = Sql.of("devices", "delete_push_address");
  private static final Sql SUBSCRIBE = Sql.of("devices", "put_push_device");
  private static final Sql TRIM = Sql.of("devices", "trim_push_devices");
  private static final Sql WATCH_ROOMS = Sql.of("devices", "watch_rooms_of_user");
  private static final Sql UNSUBSCRIBE = Sql.of("devices", "delete_push_device");
  private static final Sql FORGET = Sql.of("devices", "forget_push_device");
  private static final Sql WISHES = Sql.of("devices", "find_notification_settings");
  private static final Sql SET_WISHES = Sql.of("devices", "put_notification_settings");
  private static final Sql ROOM_WISHES = Sql.of("devices", "find_room_notify");
  private static final Sql SET_ROOM_WISHES = Sql.of("devices", "set_room_notify");

  private final PostgresDatabase database;

  public DeviceStore(PostgresDatabase database) {
    this.database = database;
  }

  /** Devices that are signed in or notified, by id. */
  public List<Device> devices(UserId user) {
    return database.autocommit(
        "read devices",
        connection -> {
          try (Query statement = DEVICES.on(connection)) {
            statement.set("user_id", user.value());
            return statement.all(
                row ->
                    new Device(
                        new DeviceId(row.getString(1)),
                        SqlValues.instantOrNull(row, 2),
                        row.getString(3) == null ? null : kind(row.getString(3))));
          }
        });
  }

  /**
   * Has a device notified from now on, in place of what was said before. The same address of
   * another device or user is taken from it: a browser has one, whoever signs in. Past {@link
   * #MAX_SUBSCRIPTIONS} the one that asked longest ago is given up.
   *
   * @param signIn the device whose sign-in asks for it, and with which it ends; null for none
   */
  public void subscribe(
      UserId user,
      DeviceId device,
      @Nullable DeviceId signIn,
      Subscription subscription,
      Instant now) {
    database.transact(
        "subscribe a device",
        connection -> {
          try (Query statement = FREE_ADDRESS.on(connection)) {
            statement.set("kind", SqlValues.word(subscription.kind()));
            statement.set("address", subscription.address());
            statement.set("user_id", user.value());
            statement.set("device_id", device.value());
            statement.update();
          }
          try (Query statement = SUBSCRIBE.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("device_id", device.value());
            statement.set("kind", SqlValues.word(subscription.kind()));
            statement.set("address", subscription.address());
            statement.set("public_key", subscription.publicKey());
            statement.set("secret", subscription.secret());
            statement.set("language", subscription.language());
            statement.set("sign_in", signIn == null ? null : signIn.value());
            statement.set("now", now);
            statement.set("payload", SqlValues.word(subscription.payload()));
            statement.update();
          }
          try (Query statement = TRIM.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("kept", MAX_SUBSCRIPTIONS);
            statement.update();
          }
          try (Query statement = WATCH_ROOMS.on(connection)) {
            statement.set("user_id", user.value());
            return statement.update();
          }
        });
  }

  /** Ends it; nothing happens when there was nothing to end. */
  public void unsubscribe(UserId user, DeviceId device) {
    database.autocommit(
        "unsubscribe a device",
        connection -> {
          try (Query statement = UNSUBSCRIBE.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("device_id", device.value());
            return statement.update();
          }
        });
  }

  /**
   * Ends it: the service says that nobody is at this address.
   *
   * @param since when the service knew; null for now
   * @return false when the device has asked again since, or has another address, so that it stays
   */
  public boolean forget(UserId user, DeviceId device, String address, @Nullable Instant since) {
    return database.autocommit(
        "forget a device",
        connection -> {
          try (Query statement = FORGET.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("device_id", device.value());
            statement.set("address", address);
            statement.set("gone_since", since);
            return statement.update() > 0;
          }
        });
  }

  /** What the user wants in general; everything at any time when nothing was ever said. */
  public Wishes wishes(UserId user) {
    return database
        .autocommit(
            "read notification settings",
            connection -> {
              try (Query statement = WISHES.on(connection)) {
                statement.set("user_id", user.value());
                return statement.one(
                    row -> new Wishes(level(row.getString(1)), quietHours(row, 2, 5)));
              }
            })
        .orElse(Wishes.DEFAULT);
  }

  public void setWishes(UserId user, Wishes wishes) {
    QuietHours quiet = wishes.quiet();
    database.autocommit(
        "set notification settings",
        connection -> {
          try (Query statement = SET_WISHES.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("notify", SqlValues.word(wishes.level()));
            statement.set("quiet_from", quiet == null ? null : quiet.from());
            statement.set("quiet_to", quiet == null ? null : quiet.to());
            statement.set("time_zone", (quiet == null ? ZoneOffset.UTC : quiet.zone()).getId());
            statement.set("quiet_days", quiet == null ? null : Rows.digits(quiet.days()));
            return statement.update();
          }
        });
  }

  /** What a member wants of one room; empty when not a member. */
  public Optional<RoomWishes> roomWishes(RoomId room, UserId user) {
    return database.autocommit(
        "read notification settings of a room",
        connection -> {
          try (Query statement = ROOM_WISHES.on(connection)) {
            statement.set("room_id", room.value());
            statement.set("user_id", user.value());
            return statement.one(row -> RoomWishes.read(row, 1));
          }
        });
  }

  /** False when not a member. */
  public boolean setRoomWishes(RoomId room, UserId user, RoomWishes wishes) {
    Notify level = wishes.level();
    Instant mutedUntil = wishes.mutedUntil();
    return database.autocommit(
        "set notification settings of a room",
        connection -> {
          try (Query statement = SET_ROOM_WISHES.on(connection)) {
            statement.set("notify", level == null ? null : SqlValues.word(level));
            statement.set("muted_until", mutedUntil);
            statement.set("room_id", room.value());
            statement.set("user_id", user.value());
            return statement.update() > 0;
          }
        });
  }

  static PushKind kind(String word) {
    return PushKind.valueOf(word.toUpperCase(Locale.ROOT));
  }

  static Notify level(String word) {
    return Notify.valueOf(word.toUpperCase(Locale.ROOT));
  }

  /** From three columns, which are begin, end and zone, and that of the quiet days. */
  static @Nullable QuietHours quietHours(ResultSet row, int column, int days) throws SQLException {
    LocalTime from = row.getObject(column, LocalTime.class);
    return from == null
        ? null
        : new QuietHours(
            from,
            row.getObject(column + 1, LocalTime.class),
            ZoneId.of(row.getString(column + 2)),
            Rows.days(row.getString(days)));
  }

  /**
   * @param signedInAt null when a device is only notified: its user's tokens come from an
   *     application's backend
   * @param pushKind null when it is not notified
   */
  public record Device(
      DeviceId deviceId, @Nullable Instant signedInAt, @Nullable PushKind pushKind) {}

  /** Who shows what an Android device is sent. */
  public enum Payload {
    /** The system does, also when the app knows nothing of it. */
    NOTIFICATION,
    /** The app does. */
    DATA
  }

  /**
   * Where a device can be reached.
   *
   * @param address what the service knows it by: a URL for {@link PushKind#WEBPUSH}, else a token
   * @param publicKey of a browser: its P-256 point, base64url; null for other kinds
   * @param secret shared with a browser: 16 bytes, base64url; null for other kinds
   * @param language of what the notification says: {@code en} or {@code ja}
   * @param payload what an app for {@link PushKind#FCM} is sent
   */
  public record Subscription(
      PushKind kind,
      String address,
      @Nullable String publicKey,
      @Nullable String secret,
      String language,
      Payload payload) {

    /** With a notification that the system shows. */
    public Subscription(
        PushKind kind,
        String address,
        @Nullable String publicKey,
        @Nullable String secret,
        String language) {
      this(kind, address, publicKey, secret, language, Payload.NOTIFICATION);
    }

    /** Without what would let others notify the device. */
    @Override
    public String toString() {
      return "Subscription[" + kind + "]";
    }
  }

  /**
   * @param quiet null for never
   */
  public record Wishes(Notify level, @Nullable QuietHours quiet) {

    public static final Wishes DEFAULT = new Wishes(Notify.ALL, null);
  }

  /**
   * Hours of each day in which nothing is told; it is told afterwards, unless read by then.
   *
   * @param to past midnight when it is not after {@code from}
   * @param days quiet from midnight to midnight, as a weekend is
   */
  public record QuietHours(LocalTime from, LocalTime to, ZoneId zone, Set<DayOfWeek> days) {

    /** A week has no more stretches of quiet than that. */
    private static final int STRETCHES = 2 * DayOfWeek.values().length;

    public QuietHours {
      days = Set.copyOf(days);
    }

    /** The same hours on all days. */
    public QuietHours(LocalTime from, LocalTime to, ZoneId zone) {
      this(from, to, zone, Set.of());
    }

    /** When the quiet ends that there is at a time; empty when there is none. */
    public Optional<Instant> endAt(Instant time) {
      Instant end = time;
      for (int i = 0; i < STRETCHES; i++) {
        // A night may lead into a quiet day, and that one into the next night.
        Instant next = stretchAt(end.atZone(zone));
        if (!next.isAfter(end)) {
          break;
        }
        end = next;
      }
      return end.equals(time) ? Optional.empty() : Optional.of(end);
    }

    /** When this day or these hours end; the time itself where it is not quiet. */
    private Instant stretchAt(ZonedDateTime here) {
      if (days.contains(here.getDayOfWeek())) {
        return here.toLocalDate().plusDays(1).atStartOfDay(zone).toInstant();
      }
      LocalTime clock = here.toLocalTime();
      boolean overnight = !from.isBefore(to);
      boolean begun = !clock.isBefore(from);
      boolean quiet = overnight ? begun || clock.isBefore(to) : begun && clock.isBefore(to);
      return quiet
          ? here.toLocalDate()
              .plusDays(overnight && begun ? 1 : 0)
              .atTime(to)
              .atZone(zone)
              .toInstant()
          : here.toInstant();
    }
  }
}
