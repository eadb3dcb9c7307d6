package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.Ack;
import io.kodama.client.Backoff;
import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import io.kodama.client.TokenSupplier;
import io.kodama.client.frame.Message;
import io.kodama.e2e.TestUsers.TestUser;
import io.kodama.local.ClusterComponent;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * Users who send messages in one room until stopped, regardless of faults. Afterwards, the sent,
 * acked, received and stored messages are checked against the guarantees.
 */
final class TestConversation implements AutoCloseable {

  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

  /** At the full rate, messages would take most of the CPU time from a starting process. */
  private static final long SLOW_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Shorter than the default, because the test waits for it. */
  private static final Backoff RECONNECT_BACKOFF =
      new Backoff(Duration.ofMillis(100), Duration.ofMillis(500));

  /** A user with this many pending acks stops sending until some arrive. */
  private static final int MAX_PENDING = 40;

  /** A user who has yet to receive this many messages sends at the lower rate. */
  private static final int MAX_BACKLOG = 400;

  private final TestUsers team;
  private final String room;
  private final List<Participant> participants = new ArrayList<>();
  private final AtomicBoolean running = new AtomicBoolean(true);
  private final AtomicInteger sent = new AtomicInteger();
  private volatile long pauseNanos = PAUSE_NANOS;

  /** Includes every user of the team, spreading their initial connections across the gateways. */
  TestConversation(TestUsers team, List<URI> gateways) {
    this.team = team;
    this.room = team.group();
    for (int i = 0; i < team.users.size(); i++) {
      List<URI> servers = new ArrayList<>(gateways);
      Collections.rotate(servers, -i);
      participants.add(new Participant(team.user(i), servers));
    }
  }

  private final class Participant implements KodamaListener {
    private final TestUser person;
    private final List<Message> received = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<Ack>> acks = new ArrayList<>();
    private final KodamaClient client;
    private final Thread thread;

    Participant(TestUser person, List<URI> servers) {
      this.person = person;
      this.client =
          KodamaClient.builder(servers.getFirst(), TokenSupplier.fixed(person.token()), "speaker")
              .servers(servers)
              .listener(this)
              .backoff(RECONNECT_BACKOFF)
              .connect();
      this.thread = Thread.ofVirtual().unstarted(this::talk);
    }

    @Override
    public void onMessage(Message message) {
      received.add(message);
    }

    private void talk() {
      int i = 0;
      while (running.get()) {
        if (client.pending() < MAX_PENDING) {
          acks.add(client.send(room, "n" + i++).toCompletableFuture());
          sent.incrementAndGet();
        }
        boolean isBehind = sent.get() - received.size() >= MAX_BACKLOG;
        LockSupport.parkNanos(isBehind ? SLOW_PAUSE_NANOS : pauseNanos);
      }
    }

    long acked() {
      return acks.stream().filter(ack -> ack.isDone() && !ack.isCompletedExceptionally()).count();
    }
  }

  /**
   * Starts sending, and returns when every user is online and has received the given number of
   * messages.
   */
  TestConversation start(int messages) {
    participants.forEach(participant -> participant.client.online().toCompletableFuture().join());
    participants.forEach(participant -> participant.thread.start());
    awaitMessages(messages);
    return this;
  }

  /** Returns when every user has received the given number of additional messages. */
  void awaitMessages(int messages) {
    List<Integer> before =
        participants.stream().map(participant -> participant.received.size()).toList();
    for (int i = 0; i < participants.size(); i++) {
      List<Message> received = participants.get(i).received;
      int expected = before.get(i) + messages;
      await("speaker " + i + " hears " + messages + " more")
          .atMost(RECOVERY_TIMEOUT)
          .until(() -> received.size() >= expected);
    }
  }

  /** Starts stopped nodes together. Users send at a lower rate until all nodes are ready. */
  void startNodes(ClusterComponent... nodes) {
    slowDown();
    List.of(nodes).forEach(ClusterComponent::launch);
    List.of(nodes).forEach(ClusterComponent::awaitReady);
    speedUp();
  }

  void slowDown() {
    pauseNanos = SLOW_PAUSE_NANOS;
  }

  void speedUp() {
    pauseNanos = PAUSE_NANOS;
    participants.forEach(participant -> LockSupport.unpark(participant.thread));
  }

  /** Stops sending, waits for the last acks and messages, and verifies the guarantees. */
  void stopAndVerify() throws InterruptedException {
    running.set(false);

    for (Participant participant : participants) {
      participant.thread.join();
      CompletableFuture.allOf(participant.acks.toArray(CompletableFuture<?>[]::new))
          .orTimeout(RECOVERY_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
          .join();
      assertThat(participant.acked()).isEqualTo(participant.acks.size());
    }
    int total = sent.get();
    await("every user has received every message")
        .atMost(RECOVERY_TIMEOUT)
        .until(() -> participants.stream().allMatch(user -> user.received.size() >= total));
    List<Message> history =
        await("everything acked is in the history")
            .atMost(RECOVERY_TIMEOUT)
            .until(() -> team.history(team.user(0), room), all -> all.size() >= total);
    assertThat(history)
        .extracting(Message::seq)
        .isEqualTo(LongStream.rangeClosed(1, total).boxed().toList());
    for (Participant participant : participants) {
      assertThat(history)
          .filteredOn(message -> message.userId().equals(participant.person.userId()))
          .extracting(Message::content)
          .isEqualTo(LongStream.range(0, participant.acks.size()).mapToObj(i -> "n" + i).toList());
      assertThat(participant.received).isEqualTo(history);
    }
  }

  @Override
  public void close() {
    running.set(false);
    participants.forEach(participant -> participant.client.close());
  }
}
