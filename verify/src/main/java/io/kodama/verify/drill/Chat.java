package io.kodama.verify.drill;

import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.local.LocalFailure;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The workload of the drill: three users who share several rooms and each send a message every 50
 * ms until paused. Must be called from a single thread.
 */
final class Chat implements AutoCloseable {

  private static final int PEOPLE = 3;
  private static final int ROOMS = 4;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Longer than any expected event may take. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final KodamaApi server;
  private final List<Speaker> speakers;
  private final List<String> rooms;
  private final Enclosures enclosures;
  private final List<Said> said = new ArrayList<>();
  private final Thread talk = Thread.ofVirtual().name("talk").unstarted(this::talk);
  private volatile boolean silent;
  private volatile boolean over;

  /** Registers the users and starts sending. */
  Chat(URI uri) {
    server = KodamaApi.at(uri);
    speakers =
        IntStream.rangeClosed(1, PEOPLE)
            .mapToObj(number -> Speaker.register(server, "person-" + number))
            .toList();
    rooms =
        IntStream.rangeClosed(1, ROOMS)
            .mapToObj(
                number ->
                    api()
                        .createGroup(
                            "room " + number, speakers.stream().map(Speaker::userId).toList())
                        .roomId())
            .toList();
    enclosures = new Enclosures(speakers.getLast().api(server), rooms);
    talk.start();
    enclosures.start();
  }

  private KodamaApi api() {
    return speakers.getFirst().api(server);
  }

  private void talk() {
    for (int turn = 0; !over; turn++) {
      if (!silent) {
        for (Speaker speaker : speakers) {
          Said next = new Said(speaker, rooms.get(turn % ROOMS));
          synchronized (said) {
            said.add(next);
          }
          next.send();
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  List<Speaker> speakers() {
    return speakers;
  }

  /** Returns the file uploads of one of the users. */
  Enclosures enclosures() {
    return enclosures;
  }

  void beSilent() {
    silent = true;
    enclosures.beSilent();
  }

  /** Resumes sending once all users are connected. */
  void goOn() {
    await(() -> speakers.stream().allMatch(Speaker::isOnline));
    silent = false;
    enclosures.goOn();
  }

  /** Returns the messages sent from {@code from}, inclusive, to {@code to}, exclusive. */
  List<Said> said(long from, long to) {
    synchronized (said) {
      return said.stream().filter(one -> one.at >= from && one.at < to).toList();
    }
  }

  /** Returns every message that any user had received before the given time. */
  Collection<Heard> heardBefore(long moment) {
    Map<String, Heard> byMessage = new HashMap<>();
    for (Speaker speaker : speakers) {
      speaker.heardBefore(moment).forEach(one -> byMessage.put(one.clientId(), one));
    }
    return byMessage.values();
  }

  /**
   * Waits until every user has received a message that every user sent after the given time.
   * Returns the elapsed time, or empty on timeout.
   */
  Optional<Duration> flowSince(long moment) {
    return await(() -> speakers.stream().allMatch(one -> one.hears(speakers, moment)))
        ? Optional.of(Duration.ofNanos(System.nanoTime() - moment))
        : Optional.empty();
  }

  /** Returns whether all the messages are acked before the timeout. */
  boolean awaitAcks(List<Said> messages) {
    return await(() -> messages.stream().allMatch(Said::isAcked));
  }

  /**
   * Waits for the messages to be delivered, and returns the number still missing, summed over all
   * users.
   */
  int unheard(List<Said> messages) {
    await(() -> speakers.stream().allMatch(one -> one.misses(messages) == 0));
    return speakers.stream().mapToInt(one -> one.misses(messages)).sum();
  }

  /** Reads the server's history until it contains all the messages or the timeout expires. */
  Transcript transcript(List<Said> messages) {
    Transcript transcript = new Transcript(rooms);
    if (!await(() -> read(transcript) && messages.stream().allMatch(transcript::has))) {
      transcript.readOn(api());
    }
    return transcript;
  }

  private boolean read(Transcript transcript) {
    try {
      transcript.readOn(api());
      return true;
    } catch (ProblemException | UncheckedIOException notNow) {
      return false;
    }
  }

  /** Returns whether the condition becomes true before the timeout. */
  static boolean await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      if (Thread.currentThread().isInterrupted()) {
        throw new LocalFailure("interrupted");
      }
      if (System.nanoTime() > deadline) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }

  @Override
  public void close() {
    over = true;
    enclosures.close();
    speakers.forEach(Speaker::close);
  }
}
