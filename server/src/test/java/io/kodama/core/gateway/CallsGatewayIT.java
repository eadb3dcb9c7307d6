package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.call.Call;
import io.kodama.core.call.CallClient;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests who receives {@code call} and {@code signal} frames. */
@Tag("system")
class CallsGatewayIT {

  private static GatewayFixture fixture;

  private final List<CallClient> clients = new ArrayList<>();
  private final List<UserId> users = fixture.users(3);
  private final RoomId room = fixture.group(users);
  private final long callId = fixture.ids.incrementAndGet();
  private long version;
  private CallClient aiko;
  private CallClient ben;

  @BeforeAll
  static void start() {
    fixture = new GatewayFixture();
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  @BeforeEach
  void connectTwoMembers() throws IOException {
    aiko = connect(fixture, users.get(0));
    ben = connect(fixture, users.get(1));
  }

  @AfterEach
  void disconnect() {
    clients.forEach(CallClient::close);
  }

  private CallClient connect(GatewayFixture gateway, UserId user) throws IOException {
    clients.add(new CallClient(gateway.url, gateway.token(user), "device-" + clients.size()));
    return clients.getLast();
  }

  /** Returns the next version of the call, which rings for the third member. */
  private Call callOf(CallClient... participants) {
    return new Call(
        callId,
        room,
        ++version,
        Call.State.ACTIVE,
        Stream.of(participants).map(CallClient::participant).toList(),
        Set.of(users.get(2)),
        List.of(),
        null);
  }

  private static Optional<DeviceId> findDevice(UserId user, String sessionId) {
    return fixture.calls.bus.findDevice(user, sessionId).toCompletableFuture().join();
  }

  @Test
  void shouldSendCallsOnlyToMembers() throws IOException {
    CallClient stranger = connect(fixture, fixture.user());

    fixture.calls.publish(callOf(aiko));

    assertThat(ben.nextCall()).isEqualTo("active 1");
    assertThat(connect(fixture, users.get(2)).nextCall()).isEqualTo("active 1 ring");
    assertThat(stranger.received("call")).isEmpty();
    assertThat(connect(fixture, fixture.user()).received("call")).isEmpty();
  }

  @Test
  void shouldIgnoreAConnectionWithoutTheFeature() throws IOException {
    fixture.calls.publish(callOf(aiko));
    try (RawConnection legacy = fixture.open()) {
      String session = legacy.hello(fixture.token(users.get(2)), "old").sessionId();
      fixture.calls.publish(callOf(aiko, ben));
      legacy.send(new ClientFrame.Ping());
      legacy.await(ServerFrame.Pong.class, GatewayFixture.TIMEOUT);

      assertThat(legacy.texts()).noneMatch(text -> text.contains("call_id"));
      assertThat(findDevice(users.get(2), session)).isEmpty();
    }
  }

  @Test
  void shouldFindASessionOnlyForItsUserAndWhileItIsOpen() {
    assertThat(findDevice(users.get(0), aiko.sessionId())).contains(new DeviceId("device-0"));
    assertThat(findDevice(users.get(1), aiko.sessionId())).isEmpty();
    assertThat(findDevice(users.get(0), "other-" + aiko.sessionId())).isEmpty();

    aiko.close();

    await().until(() -> findDevice(users.get(0), aiko.sessionId()).isEmpty());
  }

  @Test
  void shouldAcceptSignalsExactlyBetweenJoinAndLeave() throws IOException {
    CallClient bensPhone = connect(fixture, users.get(1));
    for (int i = 0; i < 20; i++) {
      fixture.calls.publish(callOf(aiko, ben));
      aiko.signal(callId, ben, Integer.toString(i));
      assertThat(ben.next("signal").get("data").asInt()).isEqualTo(i);
      bensPhone.signal(callId, aiko, "null");
      assertThat(bensPhone.nextError()).isEqualTo("not_found");

      fixture.calls.publish(callOf(aiko));
      aiko.signal(callId, ben, "null");
      ben.signal(callId, aiko, "null");
      assertThat(List.of(aiko.nextError(), ben.nextError())).containsOnly("not_found");
    }
    assertThat(bensPhone.received("signal")).isEmpty();
  }

  @Test
  void shouldStopSignalsOfARemovedMemberBeforeTheCallChanges() throws IOException {
    fixture.calls.publish(callOf(aiko, ben));
    fixture.remove(room, users.get(1));
    ben.next("room");

    ben.signal(callId, aiko, "1");
    aiko.signal(callId, ben, "2");

    assertThat(ben.nextError()).isEqualTo("not_found");
    assertThat(aiko.received("signal")).isEmpty();
    assertThat(ben.received("signal")).isEmpty();
  }

  @Test
  void shouldDropSignalsInsteadOfClosingASlowRecipient() throws IOException {
    byte[] frame =
        ("{\"type\":\"filler\",\"data\":\"" + "x".repeat(60_000) + "\"}")
            .getBytes(StandardCharsets.UTF_8);
    ben.connection().pauseReading();
    for (int i = 0; i < 2_000; i++) {
      fixture.calls.bus.sendSignal(room, ben.sessionId(), frame);
    }
    fixture.tick();
    ben.connection().resumeReading();

    assertThat(ben.received("filler").size()).isBetween(1, 1_999);
  }

  @Test
  void shouldFindLostChangesAndRenewOnlyConnectedParticipants() throws IOException {
    try (GatewayFixture polling = fixture.polling(GatewayFixture.defaults())) {
      CallClient stays = connect(polling, users.get(0));
      CallClient leaves = connect(polling, users.get(1));
      Call call = callOf(stays, leaves);

      polling.calls.store(call);
      assertThat(stays.nextCall()).isEqualTo("active 2");
      await()
          .until(
              () -> polling.calls.renewals.contains(Set.of(stays.sessionId(), leaves.sessionId())));
      leaves.close();
      await().until(() -> polling.calls.renewals.contains(Set.of(stays.sessionId())));
      polling.calls.store(call.ended());

      assertThat(stays.nextCall()).isEqualTo("ended 0");
    }
  }
}
