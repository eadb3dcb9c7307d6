package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.send;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.client.raw.RawFrame;
import io.kodama.core.auth.AccessTokens.TokenVerifier;
import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.gateway.GatewayFixture.AnnouncedGroup;
import io.kodama.core.store.Actor;
import io.kodama.model.DeviceId;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the gateway's observable behavior, frame by frame. */
class GatewayIT {

  private static final Duration TIMEOUT = ofSeconds(60);

  private static GatewayFixture fixture;

  @BeforeAll
  static void start() {
    fixture = new GatewayFixture();
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  // --- the path of a message

  @Test
  void shouldAckAndDeliverToEveryDeviceOfEveryMember() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection alice = fixture.connect(users.getFirst(), "phone");
        RawConnection alicesOther = fixture.connect(users.getFirst(), "laptop");
        RawConnection bob = fixture.connect(users.getLast())) {
      ClientFrame.Send sent = send(room, "やまびこ 🌲");
      alice.send(sent);

      // The message may arrive before or after its ack.
      List<ServerFrame> both = List.of(next(alice), next(alice));
      ServerFrame.Ack ack = only(ServerFrame.Ack.class, both);
      assertThat(ack.clientId()).isEqualTo(sent.clientId());
      for (ServerFrame.Live live :
          List.of(
              only(ServerFrame.Live.class, both),
              alicesOther.await(ServerFrame.Live.class, TIMEOUT),
              bob.await(ServerFrame.Live.class, TIMEOUT))) {
        var message = live.message();
        assertThat(message.content()).isEqualTo("やまびこ 🌲");
        assertThat(message.clientId()).isEqualTo(sent.clientId());
        assertThat(message.userId()).isEqualTo(users.getFirst().toString());
        assertThat(message.seq()).isEqualTo(1);
        assertThat(message.timestamp()).isEqualTo(ack.timestamp());
      }
    }
  }

  @Test
  void shouldPreserveSenderOrderWithConsecutiveSeqs() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection alice = fixture.connect(users.getFirst());
        RawConnection bob = fixture.connect(users.getLast())) {
      List<String> sent = IntStream.range(0, 500).mapToObj(i -> "n" + i).toList();
      for (String content : sent) {
        alice.send(send(room, content));
      }
      List<String> received = new ArrayList<>();
      List<Long> seqs = new ArrayList<>();
      for (int i = 0; i < sent.size(); i++) {
        var message = bob.await(ServerFrame.Live.class, TIMEOUT).message();
        received.add(message.content());
        seqs.add(message.seq());
      }
      assertThat(received).isEqualTo(sent);
      assertThat(seqs).isEqualTo(LongStream.rangeClosed(1, sent.size()).boxed().toList());
    }
  }

  @Test
  void shouldAckDuplicateAndStoreItOnce() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.connect(alice)) {
      ClientFrame.Send once = send(room, "once");
      connection.send(once);
      connection.await(ServerFrame.Ack.class, TIMEOUT);
      connection.send(once);
      connection.await(ServerFrame.Ack.class, TIMEOUT);
      connection.send(send(room, "next"));
      connection.await(
          frame -> frame instanceof ServerFrame.Live live && live.message().seq() == 2, TIMEOUT);

      assertThat(fixture.messages.readRange(room, 1, 10, 10))
          .extracting(message -> message.content())
          .containsExactly("once", "next");
    }
  }

  @Test
  void shouldRejectBlankMessageUnlessAlreadyAccepted() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    ClientFrame.Send earlier = send(room, "\u200b");
    UUID clientId = UUID.fromString(earlier.clientId());
    fixture.messages.append(
        List.of(new DraftBuilder(room, alice, "\u200b", Instant.now()).clientId(clientId).build()));
    try (RawConnection connection = fixture.connect(alice)) {
      connection.send(send(room, " \u200b\u3164"));
      assertRejected(connection, ErrorCode.BAD_REQUEST);

      connection.send(earlier);
      assertThat(connection.await(ServerFrame.Ack.class, TIMEOUT).clientId())
          .isEqualTo(earlier.clientId());

      String program = UUID.randomUUID().toString();
      connection.send(new ClientFrame.Send(program, room.toString(), " ", "app.tick"));
      assertThat(connection.await(ServerFrame.Ack.class, TIMEOUT).clientId()).isEqualTo(program);
    }
  }

  @Test
  void shouldEchoClientIdVerbatim() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.connect(alice)) {
      String capitals = UUID.randomUUID().toString().toUpperCase(Locale.ROOT);
      connection.send(new ClientFrame.Send(capitals, room.toString(), "x", "text"));
      assertThat(connection.await(ServerFrame.Ack.class, TIMEOUT).clientId()).isEqualTo(capitals);
      connection.send(new ClientFrame.Send(capitals, room.toString(), "", "text"));
      assertThat(assertRejected(connection, ErrorCode.BAD_REQUEST).clientId()).isEqualTo(capitals);
    }
  }

  @Test
  void shouldSendPositionInWelcomeAndContinueFromIt() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection first = fixture.connect(alice, "first")) {
      for (int i = 0; i < 3; i++) {
        first.send(send(room, "m" + i));
        first.await(ServerFrame.Live.class, TIMEOUT);
      }
      try (RawConnection second = fixture.open()) {
        ServerFrame.Welcome welcome = second.hello(fixture.token(alice), "second");
        assertThat(welcome.rooms())
            .containsExactly(new ServerFrame.RoomPosition(room.toString(), 3, 0));
        assertThat(welcome.serverId()).isEqualTo("test");

        first.send(send(room, "live"));
        assertThat(second.await(ServerFrame.Live.class, TIMEOUT).message().seq()).isEqualTo(4);
        second.send(new ClientFrame.Sync(room.toString(), 0, 2));
        ServerFrame.SyncPage page = second.await(ServerFrame.SyncPage.class, TIMEOUT);
        assertThat(page.messages()).extracting(m -> m.seq()).containsExactly(1L, 2L);
        assertThat(page.hasMore()).isTrue();
      }
    }
  }

  // --- gaps

  @Test
  void shouldFillAGapFromTheStore() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection alice = fixture.connect(users.getFirst());
        RawConnection bob = fixture.connect(users.getLast())) {
      fixture.delivery.setDropping(true);
      for (int i = 0; i < 300; i++) {
        alice.send(send(room, "lost hint " + i));
        alice.await(ServerFrame.Ack.class, TIMEOUT);
      }
      fixture.delivery.setDropping(false);
      alice.send(send(room, "heard"));

      for (long seq = 1; seq <= 301; seq++) {
        assertThat(bob.await(ServerFrame.Live.class, TIMEOUT).message().seq()).isEqualTo(seq);
      }
    } finally {
      fixture.delivery.setDropping(false);
    }
  }

  @Test
  void shouldRetryGapFillAfterUnexpectedException() throws IOException {
    UserId user = fixture.user();
    RoomId room = fixture.group(List.of(user));
    try (RawConnection alice = fixture.connect(user)) {
      // A message that is stored without a hint leaves a gap before the next one.
      fixture.messages.append(
          List.of(new DraftBuilder(room, user, "no hint", Instant.now()).build()));
      fixture.gatewayMessages.failOnce("readRange");
      alice.send(send(room, "after the gap"));

      for (long seq = 1; seq <= 2; seq++) {
        assertThat(alice.await(ServerFrame.Live.class, TIMEOUT).message().seq()).isEqualTo(seq);
      }
    }
  }

  @Test
  void shouldRecoverLastMessageWhenItsHintIsLost() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (GatewayFixture polling = fixture.polling(GatewayFixture.defaults());
        RawConnection alice = polling.connect(users.getFirst());
        RawConnection bob = polling.connect(users.getLast())) {
      polling.delivery.setDropping(true);
      alice.send(send(room, "into the void"));
      alice.await(ServerFrame.Ack.class, TIMEOUT);

      assertThat(bob.await(ServerFrame.Live.class, TIMEOUT).message().content())
          .isEqualTo("into the void");
    }
  }

  // --- authorization

  @Test
  void shouldRejectNonMemberAsIfRoomDidNotExist() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(List.of(users.getFirst()));
    try (RawConnection nonMember = fixture.connect(users.getLast())) {
      for (String id : List.of(room.toString(), "999999999", "no-id", "0", "-1")) {
        nonMember.send(new ClientFrame.Send(UUID.randomUUID().toString(), id, "x", "text"));
        assertRejected(nonMember, ErrorCode.NOT_MEMBER);
        nonMember.send(new ClientFrame.Sync(id, 0, 10));
        assertRejected(nonMember, ErrorCode.NOT_MEMBER);
        nonMember.send(new ClientFrame.Read(id, 1));
        assertRejected(nonMember, ErrorCode.NOT_MEMBER);
        nonMember.send(new ClientFrame.Typing(id, true));
        assertRejected(nonMember, ErrorCode.NOT_MEMBER);
      }
    }
  }

  @Test
  void shouldUnsubscribeRemovedMemberImmediately() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection alice = fixture.connect(users.getFirst());
        RawConnection bob = fixture.connect(users.getLast())) {
      fixture.remove(room, users.getLast());
      alice.send(send(room, "among us"));
      alice.await(ServerFrame.Live.class, TIMEOUT);

      assertThat(bob.await(ServerFrame.RoomChange.class, TIMEOUT).change()).isEqualTo("removed");
      bob.send(send(room, "hello?"));
      assertRejected(bob, ErrorCode.NOT_MEMBER);
      bob.send(new ClientFrame.Sync(room.toString(), 0, 10));
      assertRejected(bob, ErrorCode.NOT_MEMBER);
      assertThat(bob.texts()).noneMatch(text -> text.contains("among us"));
    }
  }

  @Test
  void shouldDenyHistoryToRemovedMemberWhenHintIsLost() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection bob = fixture.connect(users.getLast())) {
      bob.send(send(room, "among us"));
      bob.await(ServerFrame.Live.class, TIMEOUT);
      // As during a Redis outage: the store has the removal, but no gateway was notified.
      fixture.rooms.removeMember(room, users.getLast(), Instant.now());

      bob.send(new ClientFrame.Sync(room.toString(), 0, 10));
      assertThat(bob.await(ServerFrame.RoomChange.class, TIMEOUT).change()).isEqualTo("removed");
      assertRejected(bob, ErrorCode.NOT_MEMBER);
      assertThat(bob.texts()).noneMatch(text -> text.contains("\"sync\""));
    }
  }

  @Test
  void shouldDetectDeletedRoomWhenHintIsLost() throws IOException {
    UserId user = fixture.user();
    RoomId room = fixture.group(List.of(user));
    try (GatewayFixture polling = fixture.polling(GatewayFixture.defaults());
        RawConnection connection = polling.connect(user)) {
      fixture.rooms.delete(room, Actor.OPERATOR, Instant.now());

      assertThat(connection.await(ServerFrame.RoomChange.class, TIMEOUT).change())
          .isEqualTo("deleted");
    }
  }

  @Test
  void shouldDetectRemovalByPollingWhenHintIsLost() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (GatewayFixture polling = fixture.polling(GatewayFixture.defaults());
        RawConnection bob = polling.connect(users.getLast())) {
      fixture.rooms.removeMember(room, users.getLast(), Instant.now());

      assertThat(bob.await(ServerFrame.RoomChange.class, TIMEOUT).change()).isEqualTo("removed");
      bob.send(send(room, "hello?"));
      assertRejected(bob, ErrorCode.NOT_MEMBER);
    }
  }

  @Test
  void shouldLetAddedMemberReceiveAndSendImmediately() throws IOException {
    List<UserId> users = fixture.users(2);
    try (RawConnection alice = fixture.connect(users.getFirst());
        RawConnection bob = fixture.connect(users.getLast())) {
      RoomId room = fixture.announcedGroup(users);
      bob.send(send(room, "first!"));

      ServerFrame.RoomChange added = bob.await(ServerFrame.RoomChange.class, TIMEOUT);
      assertThat(added.change()).isEqualTo("added");
      assertThat(added.roomId()).isEqualTo(room.toString());
      bob.await(ServerFrame.Ack.class, TIMEOUT);
      assertThat(alice.await(ServerFrame.Live.class, TIMEOUT).message().content())
          .isEqualTo("first!");
    }
  }

  @Test
  void shouldRestoreMemberAfterStaleRemovalHint() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection bob = fixture.connect(users.getLast())) {
      // A hint for a removal that was undone before the hint arrived.
      fixture
          .delivery
          .publishChange(
              new io.kodama.core.delivery.RoomChange.MembersRemoved(room, List.of(users.getLast())))
          .toCompletableFuture()
          .join();

      assertThat(bob.await(ServerFrame.RoomChange.class, TIMEOUT).change()).isEqualTo("removed");
      assertThat(bob.await(ServerFrame.RoomChange.class, TIMEOUT).change()).isEqualTo("added");
    }
  }

  // --- hello

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"type\":\"ping\"}",
        "{\"type\":\"hello\",\"token\":\"x\",\"device_id\":\"d\"}",
        "{\"type\":\"hello\",\"device_id\":\"d\"}",
        "not json",
        "[]",
        ""
      })
  void shouldCloseWhenFirstFrameIsNotValidHello(String frame) throws IOException {
    try (RawConnection connection = fixture.open()) {
      connection.sendText(frame);
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(4401);
    }
  }

  @Test
  void shouldExplainInvalidHelloBeforeClosing() throws IOException {
    try (RawConnection connection = fixture.open()) {
      connection.sendText("{\"type\":\"hello\",\"token\":\"x\"}");
      assertThat(assertRejected(connection, ErrorCode.BAD_REQUEST).message()).contains("device_id");
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(4401);
    }
  }

  @Test
  void shouldCloseConnectionWhenTokenExpires() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection connection = fixture.open()) {
      connection.hello(fixture.token(alice, ofMinutes(5)), "device-1");
      fixture.tickAfter(ofMinutes(6));
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(4401);
    }
  }

  @Test
  void shouldKeepAConnectionThatRenewsItsToken() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.open()) {
      connection.hello(fixture.token(alice, ofMinutes(5)), "device-1");
      connection.hello(fixture.token(alice), "device-1");
      fixture.tickAfter(ofMinutes(6));
      connection.send(send(room, "still here"));
      connection.await(ServerFrame.Ack.class, TIMEOUT);
    }
  }

  @Test
  void shouldNotLetAConnectionChangeItsUser() throws IOException {
    List<UserId> users = fixture.users(2);
    try (RawConnection connection = fixture.connect(users.getFirst())) {
      connection.send(new ClientFrame.Hello(fixture.token(users.getLast()), "device-1", true));
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(4401);
    }
  }

  @Test
  void shouldAcceptFramesPipelinedAfterHello() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.open()) {
      connection.send(new ClientFrame.Hello(fixture.token(alice), "device-1", false));
      for (int i = 0; i < 500; i++) {
        connection.send(send(room, "m" + i));
      }
      connection.await(ServerFrame.Welcome.class, TIMEOUT);
      for (int i = 0; i < 500; i++) {
        assertThat(connection.await(ServerFrame.Live.class, TIMEOUT).message().content())
            .isEqualTo("m" + i);
      }
    }
  }

  @Test
  void shouldAllowSeveralDevicesPerSession() throws IOException {
    UserId alice = fixture.user();
    String token =
        fixture.tokens.issue(alice, new DeviceId("signed-in-here"), false, ofMinutes(10));
    try (RawConnection tab = fixture.open();
        RawConnection otherTab = fixture.open()) {
      assertThat(tab.hello(token, "tab-1").deviceId()).isEqualTo("tab-1");
      assertThat(otherTab.hello(token, "tab-2").deviceId()).isEqualTo("tab-2");
      assertThat(tab.isClosed()).isFalse();
    }
  }

  @Test
  void shouldReplaceTheOlderConnectionOfADevice() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection older = fixture.connect(alice, "phone");
        RawConnection newer = fixture.connect(alice, "phone")) {
      assertThat(older.awaitClose(TIMEOUT)).isEqualTo(4409);
      newer.send(new ClientFrame.Ping());
      newer.await(ServerFrame.Pong.class, TIMEOUT);
    }
  }

  @Test
  void shouldNotReplaceAConnectionWithOneThatClosedDuringItsHandshake() throws Exception {
    UserId alice = fixture.user();
    CompletableFuture<Thread> handshake = new CompletableFuture<>();
    CompletableFuture<String> token = new CompletableFuture<>();
    fixture.tokens.addVerifier(
        new TokenVerifier() {
          @Override
          public boolean handles(String given) {
            return given.equals("slow-token");
          }

          @Override
          public Verified verify(String given) {
            handshake.complete(Thread.currentThread());
            return fixture.tokens.verify(token.join());
          }
        });
    try (RawConnection abandoned = fixture.open()) {
      abandoned.send(new ClientFrame.Hello("slow-token", "phone", true));
      await().until(handshake::isDone);
      abandoned.sendFrame(RawFrame.close(1000, "too slow"));
      abandoned.awaitClose(TIMEOUT);
    }

    try (RawConnection current = fixture.connect(alice, "phone")) {
      token.complete(fixture.token(alice));
      handshake.join().join();

      current.send(new ClientFrame.Ping());
      current.await(ServerFrame.Pong.class, TIMEOUT);
      assertThat(current.isClosed()).isFalse();
    }
  }

  @Test
  void shouldRejectDeviceAboveLimit() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection one = fixture.connect(alice, "1");
        RawConnection two = fixture.connect(alice, "2");
        RawConnection three = fixture.connect(alice, "3");
        RawConnection four = fixture.open()) {
      four.send(new ClientFrame.Hello(fixture.token(alice), "4", false));
      assertRejected(four, ErrorCode.RATE_LIMITED);
      assertThat(four.awaitClose(TIMEOUT)).isEqualTo(1013);
      assertThat(List.of(one, two, three)).noneMatch(RawConnection::isClosed);
    }
  }

  // --- bad input

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"type\":\"unheard_of\"}",
        "{\"type\":17}",
        "{}",
        "not json",
        "{\"type\":\"ping\"}{\"type\":\"ping\"}",
        "{\"type\":\"ping\",\"type\":\"ping\"}",
        "{\"type\":\"send\",\"client_id\":\"7\",\"room_id\":\"1\",\"content\":\"x\"}",
        "{\"type\":\"sync\",\"room_id\":\"1\",\"after_seq\":-1}",
        "{\"type\":\"sync\",\"room_id\":\"1\",\"after_seq\":\"0\"}",
        "{\"type\":\"sync\",\"room_id\":\"1\",\"after_seq\":0,\"limit\":201}",
        "{\"type\":\"read\",\"room_id\":\"1\",\"seq\":1.5}",
        "{\"type\":\"typing\",\"room_id\":\"1\",\"is_typing\":\"yes\"}",
        "{\"type\":\"watch_presence\",\"user_ids\":[1]}"
      })
  void shouldRejectMalformedFrameAndStayOpen(String frame) throws IOException {
    try (RawConnection connection = fixture.connect(fixture.user())) {
      connection.sendText(frame);
      assertRejected(connection, ErrorCode.BAD_REQUEST);
      connection.send(new ClientFrame.Ping());
      connection.await(ServerFrame.Pong.class, TIMEOUT);
    }
  }

  @Test
  void shouldReportInvalidContent() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.connect(alice)) {
      connection.send(send(room, "木".repeat(4000)));
      connection.await(ServerFrame.Ack.class, TIMEOUT);
      connection.send(send(room, "🌲".repeat(4000)));
      connection.await(ServerFrame.Ack.class, TIMEOUT);
      ClientFrame.Send tooLong = send(room, "木".repeat(4001));
      connection.send(tooLong);
      assertThat(assertRejected(connection, ErrorCode.TOO_LARGE).clientId())
          .isEqualTo(tooLong.clientId());
      connection.send(send(room, ""));
      assertRejected(connection, ErrorCode.BAD_REQUEST);
      for (String bad : List.of("a\\u0000b", "\\ud800", "\\udc00x")) {
        connection.sendText(
            "{\"type\":\"send\",\"client_id\":\"%s\",\"room_id\":\"%s\",\"content\":\"%s\"}"
                .formatted(UUID.randomUUID(), room, bad));
        assertRejected(connection, ErrorCode.BAD_REQUEST);
      }
    }
  }

  @Test
  void shouldCloseOnProtocolViolations() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendText("x".repeat(64 * 1024 + 1));
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(1009);
    }
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendFrame(new RawFrame(false, RawFrame.TEXT, new byte[40_000]));
      connection.sendFrame(new RawFrame(true, RawFrame.CONTINUATION, new byte[40_000]));
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(1009);
    }
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendBinary(new byte[] {1, 2, 3});
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(1003);
    }
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendFrame(new RawFrame(true, RawFrame.TEXT, new byte[] {(byte) 0xC3, 0x28}));
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(1007);
    }
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendBytes(new byte[] {(byte) 0x81, 0x02, 'h', 'i'}); // not masked
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(1002);
    }
  }

  @Test
  void shouldCloseOnAFourMebibyteFrameAndServeTheOthers() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection other = fixture.connect(alice, "other");
        RawConnection connection = fixture.connect(alice, "large")) {
      try {
        connection.sendText("x".repeat(4 * 1024 * 1024));
      } catch (IOException e) {
        // The server closed the connection before reading the whole frame.
      }
      assertThat(connection.awaitClose(TIMEOUT)).isIn(1009, RawConnection.ABNORMAL);
      other.send(new ClientFrame.Ping());
      other.await(ServerFrame.Pong.class, TIMEOUT);
    }
  }

  @Test
  void shouldCompleteCloseHandshake() throws IOException {
    try (RawConnection connection = fixture.connect(fixture.user())) {
      connection.sendFrame(RawFrame.close(1000, "bye"));
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(1000);
    }
  }

  @Test
  void shouldAcceptFragmentedMessage() throws IOException {
    try (RawConnection connection = fixture.connect(fixture.user())) {
      byte[] first = "{\"type\":".getBytes(java.nio.charset.StandardCharsets.UTF_8);
      byte[] second = "\"ping\"}".getBytes(java.nio.charset.StandardCharsets.UTF_8);
      connection.sendFrame(new RawFrame(false, RawFrame.TEXT, first));
      connection.sendFrame(new RawFrame(true, RawFrame.CONTINUATION, second));
      connection.await(ServerFrame.Pong.class, TIMEOUT);
    }
  }

  // --- the handshake

  @Test
  void shouldRejectForeignOrigins() throws IOException {
    RawConnection.open(fixture.url, List.of("Origin: https://chat.example")).close();
    RawConnection.open(fixture.url, List.of("Origin: " + fixture.url)).close();
    assertThatThrownBy(
            () -> RawConnection.open(fixture.url, List.of("Origin: https://evil.example")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("403");
  }

  // --- signals

  @Test
  void shouldBroadcastReadAndTypingSignals() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection alice = fixture.connect(users.getFirst());
        RawConnection bob = fixture.connect(users.getLast(), "phone");
        RawConnection bobsOther = fixture.connect(users.getLast(), "laptop")) {
      bob.send(new ClientFrame.Typing(room.toString(), true));
      assertThat(alice.await(ServerFrame.Typing.class, TIMEOUT))
          .isEqualTo(new ServerFrame.Typing(room.toString(), users.getLast().toString(), true));
      alice.send(send(room, "hi"));
      bob.await(ServerFrame.Live.class, TIMEOUT);
      bob.send(new ClientFrame.Read(room.toString(), 1));

      ServerFrame.Read read = new ServerFrame.Read(room.toString(), users.getLast().toString(), 1);
      assertThat(alice.await(ServerFrame.Read.class, TIMEOUT)).isEqualTo(read);
      assertThat(bobsOther.await(ServerFrame.Read.class, TIMEOUT)).isEqualTo(read);
      assertThat(bob.texts()).noneMatch(text -> text.contains("\"typing\""));
      assertThat(fixture.rooms.findMembership(room, users.getLast()))
          .hasValueSatisfying(m -> assertThat(m.readSeq()).isEqualTo(1));
    }
  }

  @Test
  void shouldSendPresenceAndItsChangesToWatchers() throws IOException {
    List<UserId> users = fixture.users(2);
    try (RawConnection alice = fixture.connect(users.getFirst())) {
      alice.send(new ClientFrame.WatchPresence(List.of(users.getLast().toString())));
      assertThat(alice.await(ServerFrame.Presence.class, TIMEOUT).status()).isEqualTo("offline");
      RawConnection bob = fixture.connect(users.getLast());
      assertThat(alice.await(ServerFrame.Presence.class, TIMEOUT).status()).isEqualTo("online");
      bob.close();
      assertThat(alice.await(ServerFrame.Presence.class, TIMEOUT).status()).isEqualTo("offline");
    }
  }

  // --- bounds

  @Test
  void shouldServeManySyncsOfABigRoomInOrderWithinTheOutbox() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.connect(alice)) {
      for (int i = 0; i < 60; i++) {
        connection.send(send(room, "木".repeat(4000)));
        connection.await(ServerFrame.Ack.class, TIMEOUT);
      }
      for (int i = 0; i < 50; i++) {
        connection.send(new ClientFrame.Sync(room.toString(), 0, 200));
      }
      for (int i = 0; i < 50; i++) {
        ServerFrame.SyncPage page = connection.await(ServerFrame.SyncPage.class, TIMEOUT);
        assertThat(page.messages().getFirst().seq()).isEqualTo(1);
        assertThat(page.hasMore()).isTrue();
      }
    }
  }

  /**
   * The error frame waits until the page is sent, so it is enqueued while the queues are being
   * written.
   */
  @Test
  void shouldKeepWritingAfterErrorQueuedBehindLargePage() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.connect(alice)) {
      for (int i = 0; i < 10; i++) {
        connection.send(send(room, "木".repeat(4000)));
        connection.await(ServerFrame.Ack.class, TIMEOUT);
      }
      for (int i = 0; i < 5; i++) {
        connection.send(new ClientFrame.Sync(room.toString(), 0, 200));
        connection.send(new ClientFrame.Sync("999999999", 0, 200));
      }
      for (int i = 0; i < 5; i++) {
        connection.await(ServerFrame.SyncPage.class, TIMEOUT);
        assertRejected(connection, ErrorCode.NOT_MEMBER);
      }
      connection.send(new ClientFrame.Ping());
      connection.await(ServerFrame.Pong.class, TIMEOUT);
    }
  }

  @Test
  void shouldCloseSlowReaderAndServeOthers() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection alice = fixture.connect(users.getFirst());
        RawConnection bob = fixture.connect(users.getLast())) {
      bob.pauseReading();
      // The kernel's socket buffers absorb a varying amount of data first.
      for (int tens = 0; tens < 2_000 && !(tens % 10 == 0 && hasClosedASlowReader()); tens++) {
        for (int i = 0; i < 10; i++) {
          alice.send(send(room, "x".repeat(4_000)));
        }
        for (int i = 0; i < 10; i++) {
          alice.await(ServerFrame.Live.class, TIMEOUT);
        }
      }
      assertThat(hasClosedASlowReader()).isTrue();
      assertThat(bob.awaitClose(TIMEOUT)).isEqualTo(4429);
    }
  }

  private boolean hasClosedASlowReader() {
    return fixture.metrics.scrape().contains("kodama_gateway_slow_closes_total 1.0");
  }

  private static ServerFrame next(RawConnection connection) {
    return connection.await(frame -> true, TIMEOUT);
  }

  private static <T extends ServerFrame> T only(Class<T> type, List<ServerFrame> frames) {
    return frames.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
  }

  private static ServerFrame.Refusal assertRejected(RawConnection connection, ErrorCode code) {
    ServerFrame.Refusal error = connection.await(ServerFrame.Refusal.class, TIMEOUT);
    assertThat(error.code()).as(error.message()).isEqualTo(code);
    return error;
  }

  @Test
  void shouldAddMemberWhenStoreIsBrieflyUnavailable() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection connection = fixture.connect(alice)) {
      fixture.gatewayRooms.setUnavailable(true);
      AnnouncedGroup group = fixture.announceGroup(List.of(alice));
      fixture.gatewayRooms.setUnavailable(false);

      ServerFrame.RoomChange added = connection.await(ServerFrame.RoomChange.class, TIMEOUT);

      assertThat(added.roomId()).isEqualTo(group.roomId().toString());
      connection.send(send(group.roomId(), "heard"));
      assertThat(connection.await(ServerFrame.Live.class, TIMEOUT).message().content())
          .isEqualTo("heard");
    } finally {
      fixture.gatewayRooms.setUnavailable(false);
    }
  }

  @Test
  void shouldReleaseRoomsWhenClientDisconnectsDuringHello() throws IOException {
    UserId alice = fixture.user();
    // The connections of earlier tests are released asynchronously.
    await().until(() -> fixture.metrics.scrape().contains("kodama_gateway_rooms 0.0"));
    fixture.gatewayRooms.block("listPositions");
    try (RawConnection joining = fixture.open()) {
      joining.send(new ClientFrame.Hello(fixture.token(alice), "device-1", false));
      await().until(() -> fixture.gatewayRooms.isBlocked("listPositions"));
      fixture.announcedGroup(List.of(alice));
      assertThat(fixture.metrics.scrape()).contains("kodama_gateway_rooms 1.0");
    } finally {
      fixture.gatewayRooms.release("listPositions");
    }
    await()
        .untilAsserted(
            () -> assertThat(fixture.metrics.scrape()).contains("kodama_gateway_rooms 0.0"));
  }
}
