package io.kodama.e2e;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.MessagePage;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.Room;
import io.kodama.client.raw.RawConnection;
import io.kodama.e2e.TestUsers.TestUser;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests the server's guarantees in the absence of crashes. Each test creates its own users and
 * rooms.
 */
@ExtendWith(DeploymentResolver.class)
abstract class GuaranteesContractTest {

  static final Duration TIMEOUT = ofSeconds(60);

  private final Deployment deployment;

  GuaranteesContractTest(Deployment deployment) {
    this.deployment = deployment;
  }

  private URI gateway(int index) {
    List<URI> gateways = deployment.gateways();
    return gateways.get(index % gateways.size());
  }

  // --- 1, 3, 5: acked messages are durable; all users see one order; it preserves each sender's
  // order

  @Test
  void shouldDeliverAllAckedMessagesInOneGaplessOrder() throws Exception {
    TestUsers team = TestUsers.of(deployment, 4);
    String room = team.group();
    int each = 200;
    List<RawConnection> connections = new ArrayList<>();
    for (int i = 0; i < team.users.size(); i++) {
      connections.add(team.connect(team.user(i), gateway(i), "device"));
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> sending = new ArrayList<>();
      for (RawConnection connection : connections) {
        sending.add(threads.submit(() -> sendAll(connection, room, each)));
      }
      for (Future<?> one : sending) {
        one.get();
      }
      int total = each * connections.size();
      List<List<Message>> received = new ArrayList<>();
      for (RawConnection connection : connections) {
        received.add(awaitMessages(connection, total));
      }
      List<Message> history = team.history(team.user(0), room);

      assertThat(seqs(history)).isEqualTo(LongStream.rangeClosed(1, total).boxed().toList());
      received.forEach(messages -> assertThat(messages).isEqualTo(history));
      for (TestUser person : team.users) {
        assertThat(history)
            .filteredOn(message -> message.userId().equals(person.userId()))
            .extracting(Message::content)
            .isEqualTo(IntStream.range(0, each).mapToObj(i -> "n" + i).toList());
      }
    } finally {
      connections.forEach(RawConnection::close);
    }
  }

  private static Void sendAll(RawConnection connection, String room, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      connection.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, "n" + i, "text"));
    }
    return null;
  }

  private static List<Message> awaitMessages(RawConnection connection, int count) {
    List<Message> messages = new ArrayList<>();
    while (messages.size() < count) {
      messages.add(connection.await(ServerFrame.Live.class, TIMEOUT).message());
    }
    return messages;
  }

  private static List<Long> seqs(List<Message> messages) {
    return messages.stream().map(Message::seq).toList();
  }

  // --- 2: exactly once

  @Test
  void shouldDeduplicateAcrossConnectionsAndHttp() throws Exception {
    TestUsers team = TestUsers.of(deployment, 1);
    String room = team.group();
    TestUser person = team.user(0);
    UUID clientId = UUID.randomUUID();
    ClientFrame.Send send = new ClientFrame.Send(clientId.toString(), room, "once", "text");
    try (RawConnection one = team.connect(person, gateway(0), "one");
        RawConnection two = team.connect(person, gateway(1), "two")) {
      for (int i = 0; i < 5; i++) {
        one.send(send);
        two.send(send);
        assertThat(team.api(person).send(room, clientId, "once").clientId())
            .isEqualTo(clientId.toString());
      }
      for (int i = 0; i < 5; i++) {
        assertThat(one.await(ServerFrame.Ack.class, TIMEOUT).clientId())
            .isEqualTo(clientId.toString());
        assertThat(two.await(ServerFrame.Ack.class, TIMEOUT).clientId())
            .isEqualTo(clientId.toString());
      }
      ClientFrame.Send last =
          new ClientFrame.Send(UUID.randomUUID().toString(), room, "last", "text");
      one.send(last);
      await()
          .untilAsserted(
              () ->
                  assertThat(team.history(person, room))
                      .extracting(Message::content)
                      .containsExactly("once", "last"));
    }
  }

  @Test
  void shouldScopeClientIdToSender() throws Exception {
    TestUsers team = TestUsers.of(deployment, 2);
    String room = team.group();
    UUID clientId = UUID.randomUUID();
    team.api(team.user(0)).send(room, clientId, "mine");
    team.api(team.user(1)).send(room, clientId, "mine too");
    await().until(() -> team.history(team.user(0), room).size() == 2);
  }

  // --- 4: no skipped cursor

  @Test
  void shouldNeverInsertMessageBehindCursor() throws Exception {
    TestUsers team = TestUsers.of(deployment, 3);
    String room = team.group();
    int each = 300;
    AtomicBoolean done = new AtomicBoolean();
    try (RawConnection one = team.connect(team.user(0), gateway(0), "d");
        RawConnection two = team.connect(team.user(1), gateway(1), "d");
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<List<Message>> reader =
          threads.submit(() -> readForward(team.api(team.user(2)), room, 2 * each, done));
      Future<?> first = threads.submit(() -> sendAll(one, room, each));
      Future<?> second = threads.submit(() -> sendAll(two, room, each));
      first.get();
      second.get();
      List<Message> followed = reader.get();

      assertThat(seqs(followed)).isEqualTo(LongStream.rangeClosed(1, 2L * each).boxed().toList());
      assertThat(followed).isEqualTo(team.history(team.user(0), room));
    } finally {
      done.set(true);
    }
  }

  /** Reads consecutive pages without rereading earlier ones. */
  private static List<Message> readForward(
      KodamaApi api, String room, int count, AtomicBoolean done) {
    List<Message> all = new ArrayList<>();
    while (all.size() < count && !done.get()) {
      MessagePage page = api.messages(room, (long) all.size(), null, 50);
      all.addAll(page.messages());
    }
    return all;
  }

  // --- no gap between history and the live stream

  @Test
  void shouldLeaveNoGapBetweenWelcomeAndLiveStream() throws Exception {
    TestUsers team = TestUsers.of(deployment, 2);
    String room = team.group();
    int total = 400;
    try (RawConnection sender = team.connect(team.user(0), gateway(0), "d");
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> sending = threads.submit(() -> sendAll(sender, room, total));
      for (int attempt = 0; attempt < 6; attempt++) {
        try (RawConnection joining = RawConnection.open(gateway(attempt))) {
          long lastSeq =
              joining.hello(team.user(1).token(), "d" + attempt).rooms().stream()
                  .filter(position -> position.roomId().equals(room))
                  .findFirst()
                  .orElseThrow()
                  .lastSeq();
          List<Long> live = new ArrayList<>();
          while (lastSeq + live.size() < total) {
            live.add(joining.await(ServerFrame.Live.class, TIMEOUT).message().seq());
          }
          assertThat(live).isEqualTo(LongStream.rangeClosed(lastSeq + 1, total).boxed().toList());
        }
      }
      sending.get();
    }
  }

  // --- 6: members only

  @Test
  void shouldDenyAllAccessToNonMembers() throws Exception {
    TestUsers team = TestUsers.of(deployment, 3);
    String room = team.group(team.users.subList(0, 2));
    TestUser nonMember = team.user(2);
    KodamaApi api = team.api(nonMember);
    assertStatus(404, () -> api.room(room));
    assertStatus(404, () -> api.messages(room, null, null, null));
    assertStatus(404, () -> api.members(room, null, null));
    assertStatus(404, () -> api.send(room, UUID.randomUUID(), "let me in"));
    assertStatus(404, () -> api.markRead(room, 1));
    try (RawConnection outside = team.connect(nonMember, gateway(0), "d");
        RawConnection inside = team.connect(team.user(0), gateway(1), "d")) {
      outside.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, "hi", "text"));
      assertThat(outside.await(ServerFrame.Refusal.class, TIMEOUT).code())
          .isEqualTo(ErrorCode.NOT_MEMBER);
      inside.send(new ClientFrame.Typing(room, true));
      inside.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, "secret", "text"));
      inside.await(ServerFrame.Live.class, TIMEOUT);
      inside.send(new ClientFrame.Read(room, 1));
      inside.await(ServerFrame.Read.class, TIMEOUT);
      outside.send(new ClientFrame.Ping());
      outside.await(ServerFrame.Pong.class, TIMEOUT);
      assertThat(outside.texts()).noneMatch(text -> text.contains("secret"));
      assertThat(outside.texts()).noneMatch(text -> text.contains("\"typing\""));
      assertThat(outside.texts()).noneMatch(text -> text.contains("\"read\""));
    }
  }

  @Test
  void shouldEndMembershipOnOpenConnectionsBeforeResponding() throws Exception {
    TestUsers team = TestUsers.of(deployment, 2);
    String room = team.group();
    TestUser removed = team.user(1);
    try (RawConnection owner = team.connect(team.user(0), gateway(0), "d");
        RawConnection one = team.connect(removed, gateway(0), "one");
        RawConnection two = team.connect(removed, gateway(1), "two")) {
      team.api(team.user(0)).removeMember(room, removed.userId());
      for (RawConnection connection : List.of(one, two)) {
        connection.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, "x", "text"));
        assertThat(connection.await(ServerFrame.Refusal.class, TIMEOUT).code())
            .isEqualTo(ErrorCode.NOT_MEMBER);
      }
      owner.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, "alone", "text"));
      owner.await(ServerFrame.Live.class, TIMEOUT);
      one.send(new ClientFrame.Ping());
      one.await(ServerFrame.Pong.class, TIMEOUT);
      assertThat(one.texts()).noneMatch(text -> text.contains("alone"));
      assertStatus(404, () -> team.api(removed).messages(room, null, null, null));
    }
  }

  @Test
  void shouldSubscribeOpenConnectionsToNewRooms() throws Exception {
    TestUsers team = TestUsers.of(deployment, 2);
    TestUser alice = team.user(0);
    TestUser bob = team.user(1);
    try (RawConnection alices = team.connect(alice, gateway(0), "d");
        RawConnection bobs = team.connect(bob, gateway(1), "d")) {
      Room direct = team.api(alice).createDirect(bob.userId());
      assertThat(team.api(bob).createDirect(alice.userId()).roomId()).isEqualTo(direct.roomId());
      alices.send(
          new ClientFrame.Send(UUID.randomUUID().toString(), direct.roomId(), "こんにちは", "text"));
      assertThat(bobs.await(ServerFrame.Live.class, TIMEOUT).message().content())
          .isEqualTo("こんにちは");
    }
  }

  // --- presence, reads, typing across gateways

  @Test
  void shouldDeliverPresenceReadsAndTypingAcrossGateways() throws Exception {
    TestUsers team = TestUsers.of(deployment, 2);
    String room = team.group();
    TestUser bob = team.user(1);
    try (RawConnection alice = team.connect(team.user(0), gateway(0), "d")) {
      alice.send(new ClientFrame.WatchPresence(List.of(bob.userId())));
      assertThat(alice.await(ServerFrame.Presence.class, TIMEOUT).status()).isEqualTo("offline");
      try (RawConnection bobs = team.connect(bob, gateway(1), "d")) {
        assertThat(alice.await(ServerFrame.Presence.class, TIMEOUT).status()).isEqualTo("online");
        assertThat(team.api(team.user(0)).presence(bob.userId()).status()).isEqualTo("online");
        alice.send(new ClientFrame.Typing(room, true));
        assertThat(bobs.await(ServerFrame.Typing.class, TIMEOUT).isTyping()).isTrue();
        alice.send(new ClientFrame.Send(UUID.randomUUID().toString(), room, "seen?", "text"));
        bobs.await(ServerFrame.Live.class, TIMEOUT);
        bobs.send(new ClientFrame.Read(room, 1));
        assertThat(alice.await(ServerFrame.Read.class, TIMEOUT).userId()).isEqualTo(bob.userId());
      }
      assertThat(alice.await(ServerFrame.Presence.class, TIMEOUT).status()).isEqualTo("offline");
    }
  }

  @Test
  void shouldReplaceOlderConnectionOfDeviceAcrossGateways() throws Exception {
    TestUsers team = TestUsers.of(deployment, 1);
    try (RawConnection older = team.connect(team.user(0), gateway(0), "phone");
        RawConnection newer = team.connect(team.user(0), gateway(1), "phone")) {
      assertThat(older.awaitClose(TIMEOUT)).isEqualTo(4409);
      newer.send(new ClientFrame.Ping());
      newer.await(ServerFrame.Pong.class, TIMEOUT);
    }
  }

  // --- IDs

  @Test
  void shouldAssignUniqueMessageIds() {
    TestUsers team = TestUsers.of(deployment, 1);
    String room = team.group();
    KodamaApi api = team.api(team.user(0));
    for (int i = 0; i < 50; i++) {
      api.send(room, UUID.randomUUID(), "m" + i);
    }
    await().until(() -> team.history(team.user(0), room).size() == 50);
    Set<String> ids =
        team.history(team.user(0), room).stream()
            .map(Message::messageId)
            .collect(Collectors.toSet());
    assertThat(ids).hasSize(50).allMatch(id -> Long.parseLong(id) > 0);
  }

  private static void assertStatus(int status, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            ProblemException.class, problem -> assertThat(problem.status()).isEqualTo(status));
  }
}
