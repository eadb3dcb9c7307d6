package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.users.UserAdminService;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.feature.users.UsernameChanges;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a guest's connection receives no frames about hidden users and channels. */
class GuestFilterIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final GatewayFixture FIXTURE = new GatewayFixture();

  private final UserId guest = FIXTURE.user();
  private final UserId host = FIXTURE.user();
  private final UserId hidden = FIXTURE.user();
  private final RoomId room = FIXTURE.group(List.of(host, guest));

  @AfterAll
  static void close() {
    FIXTURE.close();
  }

  /** Like a new guest, whose status no process has cached. */
  private void createAsGuest() {
    FIXTURE.database.transact(
        "create guest",
        connection -> {
          AccountAccess.write(connection, Map.of(guest, new AccountAccess(true, null)));
          return true;
        });
  }

  private void convertToGuest() {
    var change =
        new UserAdminStore.Update(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(true),
            Optional.empty(),
            Optional.empty());
    new UserAdminService(
            new UserAdminStore(FIXTURE.database),
            new UsernameChanges(FIXTURE.database, List.of(), InstantSource.system()),
            List.of(),
            FIXTURE.revocations,
            InstantSource.system())
        .update(guest, change, Actor.OPERATOR);
  }

  private static void awaitText(RawConnection connection, String text) {
    await().until(() -> connection.texts().stream().anyMatch(frame -> frame.contains(text)));
  }

  private static ServerFrame.Presence watchPresence(RawConnection connection, UserId user)
      throws IOException {
    connection.send(new ClientFrame.WatchPresence(List.of(user.toString())));
    return connection.await(ServerFrame.Presence.class, TIMEOUT);
  }

  @Test
  void shouldReportHiddenUserLikeUnknownUser() throws IOException {
    createAsGuest();
    try (RawConnection watcher = FIXTURE.connect(guest);
        RawConnection _ = FIXTURE.connect(hidden);
        RawConnection _ = FIXTURE.connect(host)) {
      ServerFrame.Presence masked = watchPresence(watcher, hidden);

      assertThat(masked.status()).isEqualTo("offline");
      assertThat(masked.lastSeen()).isNull();
      assertThat(watchPresence(watcher, host).status()).isEqualTo("online");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldStopPresenceOnOpenConnection(boolean byConversion) throws IOException {
    if (!byConversion) {
      createAsGuest();
      FIXTURE.rooms.putMember(room, hidden, Role.MEMBER, Instant.now());
    }
    try (RawConnection watcher = FIXTURE.connect(guest);
        RawConnection control = FIXTURE.connect(FIXTURE.user())) {
      watcher.send(new ClientFrame.WatchPresence(List.of(hidden.toString(), host.toString())));
      watcher.await(ServerFrame.Presence.class, TIMEOUT);
      watcher.await(ServerFrame.Presence.class, TIMEOUT);
      watchPresence(control, hidden);
      if (byConversion) {
        convertToGuest();
      } else {
        FIXTURE.remove(room, hidden);
      }

      try (RawConnection _ = FIXTURE.connect(hidden)) {
        control.await(ServerFrame.Presence.class, TIMEOUT);
        try (RawConnection _ = FIXTURE.connect(host)) {
          assertThat(watcher.await(ServerFrame.Presence.class, TIMEOUT).userId())
              .isEqualTo(host.toString());
        }
      }
    }
  }

  @Test
  void shouldSendOnlyVisibleProfileChanges() throws IOException {
    createAsGuest();
    ProfileStore profiles = new ProfileStore(FIXTURE.database);
    try (GatewayFixture polling = FIXTURE.polling(GatewayFixture.defaults());
        RawConnection watcher = polling.open()) {
      watcher.sendText(
          "{\"type\":\"hello\",\"token\":\"%s\",\"device_id\":\"d\",\"people\":true}"
              .formatted(polling.token(guest)));
      watcher.await(ServerFrame.Welcome.class, TIMEOUT);

      profiles.update(hidden, new ProfileStore.Update("Hidden", null, null, null));
      profiles.update(host, new ProfileStore.Update("Visible", null, null, null));

      awaitText(watcher, "Visible");
      assertThat(watcher.texts()).noneMatch(frame -> frame.contains("Hidden"));
    }
  }

  @Test
  void shouldEndAndRejectWatchOfOtherChannel() throws IOException {
    RoomId channel = new RoomId(FIXTURE.ids.incrementAndGet());
    FIXTURE.rooms.create(
        new NewRoom(channel, RoomType.CHANNEL, "prices", host, List.of(), Instant.now()));
    String watch = "{\"type\":\"watch\",\"room_ids\":[\"%s\"]}".formatted(channel);
    try (RawConnection watcher = FIXTURE.connect(guest)) {
      watcher.sendText(watch);
      awaitText(watcher, "watchers");

      convertToGuest();
      watcher.send(new ClientFrame.Ping());
      watcher.await(ServerFrame.Pong.class, TIMEOUT);
      watcher.sendText(watch); // would succeed without a check if the first watch were still active

      awaitText(watcher, "not_found");
    }
  }
}
