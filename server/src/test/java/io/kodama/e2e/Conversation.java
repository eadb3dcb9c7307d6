package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.Ack;
import io.kodama.client.Backoff;
import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import io.kodama.client.TokenSupplier;
import io.kodama.client.frame.Message;
import io.kodama.e2e.Team.Person;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * Users who send messages in one room until stopped, regardless of faults. Afterwards, the sent,
 * acked, received and stored messages are checked against the guarantees.
 */
final class Conversation implements AutoCloseable {

  private static final Duration RECOVERY = Duration.ofSeconds(60);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

  /** Shorter than the default, because the test waits for it. */
  private static final Backoff RECONNECT =
      new Backoff(Duration.ofMillis(100), Duration.ofMillis(500));

  /** A user with this many pending acks stops sending until some arrive. */
  private static final int MAX_PENDING = 40;

  private final Team team;
  private final String room;
  private final List<Speaker> speakers = new ArrayList<>();
  private final AtomicBoolean talking = new AtomicBoolean(true);

  /** Includes every user of the team, spreading their initial connections across the gateways. */
  Conversation(Team team, List<URI> gateways) {
    this.team = team;
    this.room = team.group();
    for (int i = 0; i < team.people.size(); i++) {
      List<URI> servers = new ArrayList<>(gateways);
      Collections.rotate(servers, -i);
      speakers.add(new Speaker(team.person(i), servers));
    }
  }

  private final class Speaker implements KodamaListener {
    private final Person person;
    private final List<Message> heard = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<Ack>> acks = new ArrayList<>();
    private final KodamaClient client;
    private final Thread thread;

    Speaker(Person person, List<URI> servers) {
      this.person = person;
      this.client =
          KodamaClient.builder(servers.getFirst(), TokenSupplier.fixed(person.token()), "speaker")
              .servers(servers)
              .listener(this)
              .backoff(RECONNECT)
              .connect();
      this.thread = Thread.ofVirtual().unstarted(this::talk);
    }

    @Override
    public void onMessage(Message message) {
      heard.add(message);
    }

    private void talk() {
      int i = 0;
      while (talking.get()) {
        if (client.pending() < MAX_PENDING) {
          acks.add(client.send(room, "n" + i++).toCompletableFuture());
        }
        LockSupport.parkNanos(PAUSE_NANOS);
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
  Conversation begin(int messages) {
    speakers.forEach(speaker -> speaker.client.online().toCompletableFuture().join());
    speakers.forEach(speaker -> speaker.thread.start());
    goOn(messages);
    return this;
  }

  /** Returns when every user has received the given number of additional messages. */
  void goOn(int messages) {
    List<Integer> before = speakers.stream().map(speaker -> speaker.heard.size()).toList();
    for (int i = 0; i < speakers.size(); i++) {
      List<Message> heard = speakers.get(i).heard;
      int wanted = before.get(i) + messages;
      await("speaker " + i + " hears " + messages + " more")
          .atMost(RECOVERY)
          .until(() -> heard.size() >= wanted);
    }
  }

  /** Stops sending, waits for the last acks and messages, and verifies the guarantees. */
  void endAndVerify() throws InterruptedException {
    talking.set(false);
    int sent = 0;
    for (Speaker speaker : speakers) {
      speaker.thread.join();
      CompletableFuture.allOf(speaker.acks.toArray(CompletableFuture<?>[]::new))
          .orTimeout(RECOVERY.toSeconds(), TimeUnit.SECONDS)
          .join();
      assertThat(speaker.acked()).isEqualTo(speaker.acks.size());
      sent += speaker.acks.size();
    }
    int total = sent;
    await("everything acked is in the history")
        .atMost(RECOVERY)
        .until(() -> team.history(team.person(0), room).size() >= total);
    List<Message> history = team.history(team.person(0), room);
    assertThat(history)
        .extracting(Message::seq)
        .isEqualTo(LongStream.rangeClosed(1, total).boxed().toList());
    for (Speaker speaker : speakers) {
      assertThat(history)
          .filteredOn(message -> message.userId().equals(speaker.person.userId()))
          .extracting(Message::content)
          .isEqualTo(LongStream.range(0, speaker.acks.size()).mapToObj(i -> "n" + i).toList());
      await("everybody hears everything")
          .atMost(RECOVERY)
          .until(() -> speaker.heard.size() >= total);
      assertThat(speaker.heard).isEqualTo(history);
    }
  }

  @Override
  public void close() {
    talking.set(false);
    speakers.forEach(speaker -> speaker.client.close());
  }
}
