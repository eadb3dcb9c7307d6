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
 * People who talk in one room until they are told to stop, through whatever happens meanwhile.
 * Afterwards what they sent, what was acked, what each of them saw and what stands in the history
 * are held against the promises.
 */
final class Conversation implements AutoCloseable {

  private static final Duration RECOVERY = Duration.ofSeconds(60);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

  /** Shorter than people's, because a test waits for it. */
  private static final Backoff RECONNECT =
      new Backoff(Duration.ofMillis(100), Duration.ofMillis(500));

  /** Who waits for so many acks is silent until some come. */
  private static final int MAX_PENDING = 40;

  private final Team team;
  private final String room;
  private final List<Speaker> speakers = new ArrayList<>();
  private final AtomicBoolean talking = new AtomicBoolean(true);

  /** Everybody of the team, each beginning at a gateway of their own. */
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

  /** Returns when everybody is online and heard so many messages. */
  Conversation begin(int messages) {
    speakers.forEach(speaker -> speaker.client.online().toCompletableFuture().join());
    speakers.forEach(speaker -> speaker.thread.start());
    goOn(messages);
    return this;
  }

  /** Returns when everybody has heard so many messages more. */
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

  /** Stops talking, waits for the last acks and messages, and compares everything. */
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
