package io.kodama.bench.peer;

import io.kodama.bench.load.LatencyRecorder;
import io.kodama.bench.load.LoadPacer;
import io.kodama.bench.scenario.ScenarioContext;
import io.kodama.bench.scenario.ScenarioException;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/**
 * Sends messages between pairs of users, and counts them at the recipients. Call from one thread.
 *
 * <p>A message's stamp is twice its scheduled time, plus 1 if the sender's number is odd. A
 * recipient counts only rising stamps of the other user, so a duplicate cannot hide a loss.
 */
final class ChatLoad implements AutoCloseable {

  /** The time without a delivery after which outstanding messages count as lost. */
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(1);
  private static final int MAX_STORES_IN_FLIGHT = 50;
  private static final double MAX_P99_MS = 1000;

  /**
   * The outcome of sending at one rate.
   *
   * @param lost the messages that were neither rejected nor delivered in order
   */
  record Step(long sent, long rejected, long lost, double p99Millis) {

    boolean isSustained() {
      return rejected == 0 && lost == 0 && p99Millis <= MAX_P99_MS;
    }
  }

  /** The counters of the current step. */
  private static final class Tally {
    final long startNanos = System.nanoTime();
    final LongAdder sent = new LongAdder();
    final LongAdder delivered = new LongAdder();
    final LongAdder rejected = new LongAdder();
    final LatencyRecorder latencies = new LatencyRecorder();
  }

  private final long originNanos = System.nanoTime();
  private final Duration stallTimeout;
  private final List<User> users;
  private final Chat chat;
  private volatile Tally tally = new Tally();

  ChatLoad(Driver.Messages driver, int userCount) throws IOException {
    this(driver, userCount, STALL_TIMEOUT);
  }

  ChatLoad(Driver.Messages driver, int userCount, Duration stallTimeout) throws IOException {
    this.stallTimeout = stallTimeout;
    users = IntStream.range(0, userCount).mapToObj(User::new).toList();
    chat = driver.openChat(List.copyOf(users));
  }

  Chat chat() {
    return chat;
  }

  /** Sends from all users at a total rate, and waits for the outstanding messages. */
  Step run(double perSecond, double seconds) {
    tally = new Tally();
    LoadPacer.pace(users, perSecond, seconds, Double.doubleToLongBits(perSecond)).join();
    return finish();
  }

  /** Sends messages from the first user of each room, as fast as they are delivered. */
  void store(int messagesPerRoom) {
    tally = new Tally();
    int rooms = users.size() / 2;
    for (int i = 0; i < messagesPerRoom * rooms && awaitOutstanding(MAX_STORES_IN_FLIGHT); i++) {
      User sender = users.get(2 * (i % rooms));
      sender.loop().submit(() -> sender.send(System.nanoTime())).syncUninterruptibly();
    }
    Step step = finish();
    if (step.rejected + step.lost > 0) {
      throw new ScenarioException("Failed to store the history: " + step);
    }
  }

  private Step finish() {
    awaitOutstanding(0);
    return new Step(
        tally.sent.sum(),
        tally.rejected.sum(),
        outstanding(),
        tally.latencies.deliveries().getValueAtPercentile(99) / 1000.0);
  }

  private long outstanding() {
    return tally.sent.sum() - tally.delivered.sum() - tally.rejected.sum();
  }

  /** Waits until at most this many messages are outstanding. Returns false if delivery stalls. */
  private boolean awaitOutstanding(int max) {
    long before = -1;
    long since = 0;
    for (long now = outstanding(); now > max; now = outstanding()) {
      if (now != before) {
        before = now;
        since = System.nanoTime();
      } else if (System.nanoTime() - since > stallTimeout.toNanos()) {
        return false;
      }
      ScenarioContext.pause(POLL_INTERVAL);
    }
    return true;
  }

  @Override
  public void close() {
    chat.close();
  }

  private final class User implements LoadPacer.Sender, Chat.Inbox {

    private final int number;
    private long lastSent;
    private long lastReceived;

    User(int number) {
      this.number = number;
    }

    @Override
    public EventLoop loop() {
      return chat.loop(number);
    }

    @Override
    public void send(long dueNanos) {
      lastSent = Math.max(lastSent + 1, dueNanos - originNanos);
      tally.sent.increment();
      chat.send(number, MessageTexts.text(2 * lastSent + number % 2));
    }

    @Override
    public void onMessage(long stamp) {
      if (stamp % 2 == number % 2 || stamp <= lastReceived) {
        return;
      }
      lastReceived = stamp;
      long dueNanos = originNanos + stamp / 2;
      Tally current = tally;
      if (dueNanos - current.startNanos >= 0) {
        current.latencies.recordDelivery(System.nanoTime() - dueNanos);
        current.delivered.increment();
      }
    }

    @Override
    public void onRejected() {
      tally.rejected.increment();
    }
  }
}
