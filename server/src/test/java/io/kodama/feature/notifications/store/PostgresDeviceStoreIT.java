package io.kodama.feature.notifications.store;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.notifications.store.DeviceStore.Device;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.DeviceId;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PostgresDeviceStoreIT {

  private static final DeviceId PHONE = new DeviceId("phone");
  private static final String ADDRESS = "address";
  private static StoreFixture store;

  @BeforeAll
  static void open() {
    store = new StoreFixture();
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Test
  void shouldSubscribeADeviceWhileARoomOfItsUserIsDeleted() throws Exception {
    UserId ann = store.user();
    RoomId room = store.group(List.of(ann));

    subscribeDuring("DELETE FROM rooms WHERE room_id = " + room, ann, PushKind.LOG);

    assertThat(store.devices.list(ann)).containsExactly(new Device(PHONE, null, PushKind.LOG));
  }

  @Test
  void shouldAssignAddressToLastConcurrentSubscriber() throws Exception {
    UserId ann = store.user();
    UserId bob = store.user();

    subscribeDuring(
        "INSERT INTO push_devices (user_id, device_id, kind, address, language, created_at)"
            + (" VALUES (" + bob + ", 'tablet', 'fcm', '" + ADDRESS + "', 'en', now())"),
        ann,
        PushKind.FCM);

    assertThat(store.devices.list(ann)).containsExactly(new Device(PHONE, null, PushKind.FCM));
    assertThat(store.devices.list(bob)).isEmpty();
  }

  /** Subscribes while blocked by a transaction that runs this statement. */
  private static void subscribeDuring(String sql, UserId user, PushKind kind) throws Exception {
    Subscription subscription = new Subscription(kind, ADDRESS, null, null, "en");
    CompletableFuture<Void> subscribed =
        store.database.transact(
            "get in the way",
            connection -> {
              StoreFixture.setIdleTimeout(connection, Duration.ZERO);
              try (Statement statement = connection.createStatement()) {
                statement.executeUpdate(sql);
              }
              CompletableFuture<Void> subscribing =
                  CompletableFuture.runAsync(
                      () -> store.devices.subscribe(user, PHONE, null, subscription, NOW),
                      Thread::startVirtualThread);
              await().until(PostgresDeviceStoreIT::isAnySessionBlocked);
              return subscribing;
            });
    subscribed.get(60, TimeUnit.SECONDS);
  }

  /** Returns whether any session is waiting for a lock. */
  private static boolean isAnySessionBlocked() {
    return store.database.autocommit(
        "read who waits",
        connection -> {
          try (PreparedStatement statement =
              connection.prepareStatement(
                  "SELECT FROM pg_stat_activity"
                      + " WHERE datname = current_database() AND wait_event_type = 'Lock'")) {
            return statement.executeQuery().next();
          }
        });
  }
}
