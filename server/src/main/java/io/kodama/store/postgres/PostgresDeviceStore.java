package io.kodama.store.postgres;

import io.kodama.message.DeviceId;
import io.kodama.message.Notify;
import io.kodama.message.PushKind;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.DeviceStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Devices and what their users want to be notified of, on PostgreSQL. */
public final class PostgresDeviceStore implements DeviceStore {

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

  public PostgresDeviceStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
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
                        Rows.instantOrNull(row, 2),
                        row.getString(3) == null ? null : kind(row.getString(3))));
          }
        });
  }

  @Override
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
            statement.set("kind", Rows.word(subscription.kind()));
            statement.set("address", subscription.address());
            statement.set("user_id", user.value());
            statement.set("device_id", device.value());
            statement.update();
          }
          try (Query statement = SUBSCRIBE.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("device_id", device.value());
            statement.set("kind", Rows.word(subscription.kind()));
            statement.set("address", subscription.address());
            statement.set("public_key", subscription.publicKey());
            statement.set("secret", subscription.secret());
            statement.set("language", subscription.language());
            statement.set("sign_in", signIn == null ? null : signIn.value());
            statement.set("now", now);
            statement.set("payload", Rows.word(subscription.payload()));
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

  @Override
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

  @Override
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

  @Override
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

  @Override
  public void setWishes(UserId user, Wishes wishes) {
    QuietHours quiet = wishes.quiet();
    database.autocommit(
        "set notification settings",
        connection -> {
          try (Query statement = SET_WISHES.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("notify", Rows.word(wishes.level()));
            statement.set("quiet_from", quiet == null ? null : quiet.from());
            statement.set("quiet_to", quiet == null ? null : quiet.to());
            statement.set("time_zone", (quiet == null ? ZoneOffset.UTC : quiet.zone()).getId());
            statement.set("quiet_days", quiet == null ? null : Rows.digits(quiet.days()));
            return statement.update();
          }
        });
  }

  @Override
  public Optional<RoomWishes> roomWishes(RoomId room, UserId user) {
    return database.autocommit(
        "read notification settings of a room",
        connection -> {
          try (Query statement = ROOM_WISHES.on(connection)) {
            statement.set("room_id", room.value());
            statement.set("user_id", user.value());
            return statement.one(row -> roomWishes(row, 1));
          }
        });
  }

  /** Reads the columns {@code notify} and {@code muted_until} of a member's row. */
  static RoomWishes roomWishes(ResultSet row, int firstColumn) throws SQLException {
    String level = row.getString(firstColumn);
    return new RoomWishes(
        level == null ? null : level(level), Rows.instantOrNull(row, firstColumn + 1));
  }

  @Override
  public boolean setRoomWishes(RoomId room, UserId user, RoomWishes wishes) {
    Notify level = wishes.level();
    Instant mutedUntil = wishes.mutedUntil();
    return database.autocommit(
        "set notification settings of a room",
        connection -> {
          try (Query statement = SET_ROOM_WISHES.on(connection)) {
            statement.set("notify", level == null ? null : Rows.word(level));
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
}
