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
import io.kodama.core.gateway.GatewayFixture.Announced;
import io.kodama.model.DeviceId;
import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the gateway's observable behavior, frame by frame. */
class GatewayIT {

  private static final Duration SOON = ofSeconds(60);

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
  void shouldAckAndBringTheMessageToEveryDeviceOfEveryMember() throws IOException {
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
              alicesOther.await(ServerFrame.Live.class, SOON),
              bob.await(ServerFrame.Live.class, SOON))) {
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
  void shouldKeepTheOrderOfOneSenderAndShowEverybodyTheSame() throws IOException {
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
        var message = bob.await(ServerFrame.Live.class, SOON).message();
        received.add(message.content());
        seqs.add(message.seq());
      }
      assertThat(received).isEqualTo(sent);
      assertThat(seqs).isEqualTo(LongStream.rangeClosed(1, sent.size()).boxed().toList());
    }
  }

  @Test
  void shouldAckARepeatAndStoreItOnce() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.connect(alice)) {
      ClientFrame.Send once = send(room, "once");
      connection.send(once);
      connection.await(ServerFrame.Ack.class, SOON);
      connection.send(once);
      connection.await(ServerFrame.Ack.class, SOON);
      connection.send(send(room, "next"));
      connection.await(
          frame -> frame instanceof ServerFrame.Live live && live.message().seq() == 2, SOON);

      assertThat(fixture.messages.run(room, 1, 10, 10))
          .extracting(message -> message.content())
          .containsExactly("once", "next");
    }
  }

  @Test
  void shouldRefuseWhatShowsNothingUnlessItWasAcceptedEarlier() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    ClientFrame.Send earlier = send(room, "\u200b");
    UUID clientId = UUID.fromString(earlier.clientId());
    fixture.messages.append(
        List.of(new Draft(room, alice, clientId, "text", "\u200b", Instant.now(), null)));
    try (RawConnection connection = fixture.connect(alice)) {
      connection.send(send(room, " \u200b\u3164"));
      assertRefused(connection, ErrorCode.BAD_REQUEST);

      connection.send(earlier);
      assertThat(connection.await(ServerFrame.Ack.class, SOON).clientId())
          .isEqualTo(earlier.clientId());

      String program = UUID.randomUUID().toString();
      connection.send(new ClientFrame.Send(program, room.toString(), " ", "app.tick"));
      assertThat(connection.await(ServerFrame.Ack.class, SOON).clientId()).isEqualTo(program);
    }
  }

  @Test
  void shouldAnswerWithTheClientIdAsItWasSent() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.connect(alice)) {
      String capitals = UUID.randomUUID().toString().toUpperCase(Locale.ROOT);
      connection.send(new ClientFrame.Send(capitals, room.toString(), "x", "text"));
      assertThat(connection.await(ServerFrame.Ack.class, SOON).clientId()).isEqualTo(capitals);
      connection.send(new ClientFrame.Send(capitals, room.toString(), "", "text"));
      assertThat(assertRefused(connection, ErrorCode.BAD_REQUEST).clientId()).isEqualTo(capitals);
    }
  }

  @Test
  void shouldWelcomeWithThePositionAndGoOnFromThere() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection first = fixture.connect(alice, "first")) {
      for (int i = 0; i < 3; i++) {
        first.send(send(room, "m" + i));
        first.await(ServerFrame.Live.class, SOON);
      }
      try (RawConnection second = fixture.open()) {
        ServerFrame.Welcome welcome = second.hello(fixture.token(alice), "second");
        assertThat(welcome.rooms())
            .containsExactly(new ServerFrame.RoomPosition(room.toString(), 3, 0));
        assertThat(welcome.serverId()).isEqualTo("test");

        first.send(send(room, "live"));
        assertThat(second.await(ServerFrame.Live.class, SOON).message().seq()).isEqualTo(4);
        second.send(new ClientFrame.Sync(room.toString(), 0, 2));
        ServerFrame.SyncPage page = second.await(ServerFrame.SyncPage.class, SOON);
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
      fixture.delivery.drop(true);
      for (int i = 0; i < 300; i++) {
        alice.send(send(room, "lost hint " + i));
        alice.await(ServerFrame.Ack.class, SOON);
      }
      fixture.delivery.drop(false);
      alice.send(send(room, "heard"));

      for (long seq = 1; seq <= 301; seq++) {
        assertThat(bob.await(ServerFrame.Live.class, SOON).message().seq()).isEqualTo(seq);
      }
    } finally {
      fixture.delivery.drop(false);
    }
  }

  @Test
  void shouldFindALostHintThatNothingFollows() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (GatewayFixture polling = fixture.polling(GatewayFixture.defaults());
        RawConnection alice = polling.connect(users.getFirst());
        RawConnection bob = polling.connect(users.getLast())) {
      polling.delivery.drop(true);
      alice.send(send(room, "into the void"));
      alice.await(ServerFrame.Ack.class, SOON);

      assertThat(bob.await(ServerFrame.Live.class, SOON).message().content())
          .isEqualTo("into the void");
    }
  }

  // --- authorization

  @Test
  void shouldRefuseWhoIsNotAMemberAsIfThereWereNoRoom() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(List.of(users.getFirst()));
    try (RawConnection stranger = fixture.connect(users.getLast())) {
      for (String id : List.of(room.toString(), "999999999", "no-id", "0", "-1")) {
        stranger.send(new ClientFrame.Send(UUID.randomUUID().toString(), id, "x", "text"));
        assertRefused(stranger, ErrorCode.NOT_MEMBER);
        stranger.send(new ClientFrame.Sync(id, 0, 10));
        assertRefused(stranger, ErrorCode.NOT_MEMBER);
        stranger.send(new ClientFrame.Read(id, 1));
        assertRefused(stranger, ErrorCode.NOT_MEMBER);
        stranger.send(new ClientFrame.Typing(id, true));
        assertRefused(stranger, ErrorCode.NOT_MEMBER);
      }
    }
  }

  @Test
  void shouldTakeARemovedMemberOutAtOnce() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection alice = fixture.connect(users.getFirst());
        RawConnection bob = fixture.connect(users.getLast())) {
      fixture.remove(room, users.getLast());
      alice.send(send(room, "among us"));
      alice.await(ServerFrame.Live.class, SOON);

      assertThat(bob.await(ServerFrame.RoomChange.class, SOON).change()).isEqualTo("removed");
      bob.send(send(room, "hello?"));
      assertRefused(bob, ErrorCode.NOT_MEMBER);
      bob.send(new ClientFrame.Sync(room.toString(), 0, 10));
      assertRefused(bob, ErrorCode.NOT_MEMBER);
      assertThat(bob.texts()).noneMatch(text -> text.contains("among us"));
    }
  }

  @Test
  void shouldNotShowHistoryToWhoWasRemovedWithoutAWord() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection bob = fixture.connect(users.getLast())) {
      bob.send(send(room, "among us"));
      bob.await(ServerFrame.Live.class, SOON);
      // As during a Redis outage: the store has the removal, but no gateway was notified.
      fixture.rooms.removeMember(room, users.getLast(), Instant.now());

      bob.send(new ClientFrame.Sync(room.toString(), 0, 10));
      assertThat(bob.await(ServerFrame.RoomChange.class, SOON).change()).isEqualTo("removed");
      assertRefused(bob, ErrorCode.NOT_MEMBER);
      assertThat(bob.texts()).noneMatch(text -> text.contains("\"sync\""));
    }
  }

  @Test
  void shouldTakeOutWhoWasRemovedWithoutAWord() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (GatewayFixture polling = fixture.polling(GatewayFixture.defaults());
        RawConnection bob = polling.connect(users.getLast())) {
      fixture.rooms.removeMember(room, users.getLast(), Instant.now());

      assertThat(bob.await(ServerFrame.RoomChange.class, SOON).change()).isEqualTo("removed");
      bob.send(send(room, "hello?"));
      assertRefused(bob, ErrorCode.NOT_MEMBER);
    }
  }

  @Test
  void shouldLetAnAddedMemberHearAndSpeakAtOnce() throws IOException {
    List<UserId> users = fixture.users(2);
    try (RawConnection alice = fixture.connect(users.getFirst());
        RawConnection bob = fixture.connect(users.getLast())) {
      RoomId room = fixture.announcedGroup(users);
      bob.send(send(room, "first!"));

      ServerFrame.RoomChange added = bob.await(ServerFrame.RoomChange.class, SOON);
      assertThat(added.change()).isEqualTo("added");
      assertThat(added.roomId()).isEqualTo(room.toString());
      bob.await(ServerFrame.Ack.class, SOON);
      assertThat(alice.await(ServerFrame.Live.class, SOON).message().content()).isEqualTo("first!");
    }
  }

  @Test
  void shouldBringBackWhoWasRemovedAndAddedInTheWrongOrder() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection bob = fixture.connect(users.getLast())) {
      // A hint for a removal that was undone before the hint arrived.
      fixture
          .delivery
          .changed(
              new io.kodama.core.delivery.RoomChange.MembersRemoved(room, List.of(users.getLast())))
          .toCompletableFuture()
          .join();

      assertThat(bob.await(ServerFrame.RoomChange.class, SOON).change()).isEqualTo("removed");
      assertThat(bob.await(ServerFrame.RoomChange.class, SOON).change()).isEqualTo("added");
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
  void shouldCloseWhenTheFirstFrameIsNoGoodHello(String frame) throws IOException {
    try (RawConnection connection = fixture.open()) {
      connection.sendText(frame);
      assertThat(connection.awaitClose(SOON)).isEqualTo(4401);
    }
  }

  @Test
  void shouldSayWhatWasWrongWithAHelloBeforeItCloses() throws IOException {
    try (RawConnection connection = fixture.open()) {
      connection.sendText("{\"type\":\"hello\",\"token\":\"x\"}");
      assertThat(assertRefused(connection, ErrorCode.BAD_REQUEST).message()).contains("device_id");
      assertThat(connection.awaitClose(SOON)).isEqualTo(4401);
    }
  }

  @Test
  void shouldCloseAConnectionWhoseTokenEnds() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection connection = fixture.open()) {
      connection.hello(fixture.token(alice, ofMinutes(5)), "device-1");
      fixture.tickAfter(ofMinutes(6));
      assertThat(connection.awaitClose(SOON)).isEqualTo(4401);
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
      connection.await(ServerFrame.Ack.class, SOON);
    }
  }

  @Test
  void shouldNotLetAConnectionChangeItsUser() throws IOException {
    List<UserId> users = fixture.users(2);
    try (RawConnection connection = fixture.connect(users.getFirst())) {
      connection.send(new ClientFrame.Hello(fixture.token(users.getLast()), "device-1", true));
      assertThat(connection.awaitClose(SOON)).isEqualTo(4401);
    }
  }

  @Test
  void shouldTakeWhatComesRightBehindTheHello() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection hasty = fixture.open()) {
      hasty.send(new ClientFrame.Hello(fixture.token(alice), "device-1", false));
      for (int i = 0; i < 500; i++) {
        hasty.send(send(room, "m" + i));
      }
      hasty.await(ServerFrame.Welcome.class, SOON);
      for (int i = 0; i < 500; i++) {
        assertThat(hasty.await(ServerFrame.Live.class, SOON).message().content())
            .isEqualTo("m" + i);
      }
    }
  }

  @Test
  void shouldLetOneSignInServeSeveralDevices() throws IOException {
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
      assertThat(older.awaitClose(SOON)).isEqualTo(4409);
      newer.send(new ClientFrame.Ping());
      newer.await(ServerFrame.Pong.class, SOON);
    }
  }

  @Test
  void shouldRefuseOneDeviceTooMany() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection one = fixture.connect(alice, "1");
        RawConnection two = fixture.connect(alice, "2");
        RawConnection three = fixture.connect(alice, "3");
        RawConnection four = fixture.open()) {
      four.send(new ClientFrame.Hello(fixture.token(alice), "4", false));
      assertRefused(four, ErrorCode.RATE_LIMITED);
      assertThat(four.awaitClose(SOON)).isEqualTo(1013);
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
  void shouldAnswerWhatIsNoFrameAndStayOpen(String frame) throws IOException {
    try (RawConnection connection = fixture.connect(fixture.user())) {
      connection.sendText(frame);
      assertRefused(connection, ErrorCode.BAD_REQUEST);
      connection.send(new ClientFrame.Ping());
      connection.await(ServerFrame.Pong.class, SOON);
    }
  }

  @Test
  void shouldNameWhatIsWrongWithAContent() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.connect(alice)) {
      connection.send(send(room, "木".repeat(4000)));
      connection.await(ServerFrame.Ack.class, SOON);
      connection.send(send(room, "🌲".repeat(4000)));
      connection.await(ServerFrame.Ack.class, SOON);
      ClientFrame.Send tooLong = send(room, "木".repeat(4001));
      connection.send(tooLong);
      assertThat(assertRefused(connection, ErrorCode.TOO_LARGE).clientId())
          .isEqualTo(tooLong.clientId());
      connection.send(send(room, ""));
      assertRefused(connection, ErrorCode.BAD_REQUEST);
      for (String bad : List.of("a\\u0000b", "\\ud800", "\\udc00x")) {
        connection.sendText(
            "{\"type\":\"send\",\"client_id\":\"%s\",\"room_id\":\"%s\",\"content\":\"%s\"}"
                .formatted(UUID.randomUUID(), room, bad));
        assertRefused(connection, ErrorCode.BAD_REQUEST);
      }
    }
  }

  @Test
  void shouldCloseOnFramesThatAreNotOfThisProtocol() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendText("x".repeat(64 * 1024 + 1));
      assertThat(connection.awaitClose(SOON)).isEqualTo(1009);
    }
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendFrame(new RawFrame(false, RawFrame.TEXT, new byte[40_000]));
      connection.sendFrame(new RawFrame(true, RawFrame.CONTINUATION, new byte[40_000]));
      assertThat(connection.awaitClose(SOON)).isEqualTo(1009);
    }
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendBinary(new byte[] {1, 2, 3});
      assertThat(connection.awaitClose(SOON)).isEqualTo(1003);
    }
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendFrame(new RawFrame(true, RawFrame.TEXT, new byte[] {(byte) 0xC3, 0x28}));
      assertThat(connection.awaitClose(SOON)).isEqualTo(1007);
    }
    try (RawConnection connection = fixture.connect(alice)) {
      connection.sendBytes(new byte[] {(byte) 0x81, 0x02, 'h', 'i'}); // not masked
      assertThat(connection.awaitClose(SOON)).isEqualTo(1002);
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
      assertThat(connection.awaitClose(SOON)).isIn(1009, RawConnection.ABNORMAL);
      other.send(new ClientFrame.Ping());
      other.await(ServerFrame.Pong.class, SOON);
    }
  }

  @Test
  void shouldAnswerAPingFrameAndAClose() throws IOException {
    try (RawConnection connection = fixture.connect(fixture.user())) {
      connection.sendFrame(RawFrame.close(1000, "bye"));
      assertThat(connection.awaitClose(SOON)).isEqualTo(1000);
    }
  }

  @Test
  void shouldTakeAMessageInFragments() throws IOException {
    try (RawConnection connection = fixture.connect(fixture.user())) {
      byte[] first = "{\"type\":".getBytes(java.nio.charset.StandardCharsets.UTF_8);
      byte[] second = "\"ping\"}".getBytes(java.nio.charset.StandardCharsets.UTF_8);
      connection.sendFrame(new RawFrame(false, RawFrame.TEXT, first));
      connection.sendFrame(new RawFrame(true, RawFrame.CONTINUATION, second));
      connection.await(ServerFrame.Pong.class, SOON);
    }
  }

  // --- the handshake

  @Test
  void shouldRefuseForeignOrigins() throws IOException {
    RawConnection.open(fixture.url, List.of("Origin: https://chat.example")).close();
    RawConnection.open(fixture.url, List.of("Origin: " + fixture.url)).close();
    assertThatThrownBy(
            () -> RawConnection.open(fixture.url, List.of("Origin: https://evil.example")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("403");
  }

  // --- signals

  @Test
  void shouldTellReadersAndTypists() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection alice = fixture.connect(users.getFirst());
        RawConnection bob = fixture.connect(users.getLast(), "phone");
        RawConnection bobsOther = fixture.connect(users.getLast(), "laptop")) {
      bob.send(new ClientFrame.Typing(room.toString(), true));
      assertThat(alice.await(ServerFrame.Typing.class, SOON))
          .isEqualTo(new ServerFrame.Typing(room.toString(), users.getLast().toString(), true));
      alice.send(send(room, "hi"));
      bob.await(ServerFrame.Live.class, SOON);
      bob.send(new ClientFrame.Read(room.toString(), 1));

      ServerFrame.Read read = new ServerFrame.Read(room.toString(), users.getLast().toString(), 1);
      assertThat(alice.await(ServerFrame.Read.class, SOON)).isEqualTo(read);
      assertThat(bobsOther.await(ServerFrame.Read.class, SOON)).isEqualTo(read);
      assertThat(bob.texts()).noneMatch(text -> text.contains("\"typing\""));
      assertThat(fixture.rooms.membership(room, users.getLast()))
          .hasValueSatisfying(m -> assertThat(m.readSeq()).isEqualTo(1));
    }
  }

  @Test
  void shouldTellWatchersThePresenceAndItsChanges() throws IOException {
    List<UserId> users = fixture.users(2);
    try (RawConnection alice = fixture.connect(users.getFirst())) {
      alice.send(new ClientFrame.WatchPresence(List.of(users.getLast().toString())));
      assertThat(alice.await(ServerFrame.Presence.class, SOON).status()).isEqualTo("offline");
      RawConnection bob = fixture.connect(users.getLast());
      assertThat(alice.await(ServerFrame.Presence.class, SOON).status()).isEqualTo("online");
      bob.close();
      assertThat(alice.await(ServerFrame.Presence.class, SOON).status()).isEqualTo("offline");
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
        connection.await(ServerFrame.Ack.class, SOON);
      }
      for (int i = 0; i < 50; i++) {
        connection.send(new ClientFrame.Sync(room.toString(), 0, 200));
      }
      for (int i = 0; i < 50; i++) {
        ServerFrame.SyncPage page = connection.await(ServerFrame.SyncPage.class, SOON);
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
  void shouldGoOnWritingAfterARefusalThatWaitedBehindALargePage() throws IOException {
    UserId alice = fixture.user();
    RoomId room = fixture.group(List.of(alice));
    try (RawConnection connection = fixture.connect(alice)) {
      for (int i = 0; i < 10; i++) {
        connection.send(send(room, "木".repeat(4000)));
        connection.await(ServerFrame.Ack.class, SOON);
      }
      for (int i = 0; i < 5; i++) {
        connection.send(new ClientFrame.Sync(room.toString(), 0, 200));
        connection.send(new ClientFrame.Sync("999999999", 0, 200));
      }
      for (int i = 0; i < 5; i++) {
        connection.await(ServerFrame.SyncPage.class, SOON);
        assertRefused(connection, ErrorCode.NOT_MEMBER);
      }
      connection.send(new ClientFrame.Ping());
      connection.await(ServerFrame.Pong.class, SOON);
    }
  }

  @Test
  void shouldCloseWhoReadsTooSlowlyAndServeTheOthers() throws IOException {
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
          alice.await(ServerFrame.Live.class, SOON);
        }
      }
      assertThat(hasClosedASlowReader()).isTrue();
      assertThat(bob.awaitClose(SOON)).isEqualTo(4429);
    }
  }

  private boolean hasClosedASlowReader() {
    return fixture.metrics.scrape().contains("kodama_gateway_slow_closes_total 1.0");
  }

  private static ServerFrame next(RawConnection connection) {
    return connection.await(frame -> true, SOON);
  }

  private static <T extends ServerFrame> T only(Class<T> type, List<ServerFrame> frames) {
    return frames.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
  }

  private static ServerFrame.Refusal assertRefused(RawConnection connection, ErrorCode code) {
    ServerFrame.Refusal refusal = connection.await(ServerFrame.Refusal.class, SOON);
    assertThat(refusal.code()).as(refusal.message()).isEqualTo(code);
    return refusal;
  }

  @Test
  void shouldAddMembersAlsoWhenTheStoreIsAwayAtThatMoment() throws IOException {
    UserId alice = fixture.user();
    try (RawConnection connection = fixture.connect(alice)) {
      fixture.gatewaysRooms.setAway(true);
      Announced group = fixture.announceGroup(List.of(alice));
      fixture.gatewaysRooms.setAway(false);

      ServerFrame.RoomChange added = connection.await(ServerFrame.RoomChange.class, SOON);

      assertThat(added.roomId()).isEqualTo(group.roomId().toString());
      connection.send(send(group.roomId(), "heard"));
      assertThat(connection.await(ServerFrame.Live.class, SOON).message().content())
          .isEqualTo("heard");
    } finally {
      fixture.gatewaysRooms.setAway(false);
    }
  }

  @Test
  void shouldHoldNothingOfWhoLeftWhileJoining() throws IOException {
    UserId alice = fixture.user();
    // The connections of earlier tests are released asynchronously.
    await().until(() -> fixture.metrics.scrape().contains("kodama_gateway_rooms 0.0"));
    fixture.gatewaysRooms.hold("positionsOf");
    try (RawConnection joining = fixture.open()) {
      joining.send(new ClientFrame.Hello(fixture.token(alice), "device-1", false));
      await().until(() -> fixture.gatewaysRooms.isWaiting("positionsOf"));
      fixture.announcedGroup(List.of(alice));
      assertThat(fixture.metrics.scrape()).contains("kodama_gateway_rooms 1.0");
    } finally {
      fixture.gatewaysRooms.letGo("positionsOf");
    }
    await()
        .untilAsserted(
            () -> assertThat(fixture.metrics.scrape()).contains("kodama_gateway_rooms 0.0"));
  }
}
