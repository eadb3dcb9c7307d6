package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.MessageProperties;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes on one connection, with one confirm-mode channel per partition. The session ends when
 * any channel fails; the next session republishes the unconfirmed frames.
 *
 * <p>The publisher's thread calls {@link #publish}, which blocks while the socket is full. Confirms
 * arrive, and receipts are completed, on the connection's I/O thread.
 */
public final class PublishingSession {

  private static final Logger LOG = LoggerFactory.getLogger(PublishingSession.class);

  /** Persistent delivery, which quorum queues provide regardless. */
  private static final AMQP.BasicProperties PROPERTIES = MessageProperties.PERSISTENT_BASIC;

  /** How long a round waits for its last confirm. */
  private static final Duration PROMPT = Duration.ofMillis(50);

  private static final int DRAFTS_PER_PAUSE = 8;
  private static final int MOST_PAUSES = 3;
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(3);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(50);

  private final Line line;
  private final Topology topology;
  private final Duration patience;
  private final Runnable wake;
  private final LongSupplier nanoTime;
  private final List<Lane> lanes = new ArrayList<>();

  private volatile long openedNanos;
  private volatile boolean confirmed;
  private volatile boolean blocked;
  private volatile boolean undeclared;
  private volatile @Nullable ShutdownSignalException ended;

  private PublishingSession(
      Line line, Topology topology, Duration patience, Runnable wake, LongSupplier nanoTime) {
    this.line = line;
    this.topology = topology;
    this.patience = patience;
    this.wake = wake;
    this.nanoTime = nanoTime;
    this.openedNanos = nanoTime.getAsLong();
  }

  /**
   * Declares the topology and opens the channels. The session takes over the windows' unconfirmed
   * frames.
   *
   * @param line owned by the session, unless this method fails
   * @param patience the confirm timeout
   * @param wake called, on any thread, when {@link #publish} should run again
   * @throws UnusableBrokerException if the log in the broker has a different partition count
   */
  static PublishingSession open(
      Line line,
      Topology topology,
      List<ConfirmWindow> windows,
      Duration patience,
      Runnable wake,
      LongSupplier nanoTime)
      throws IOException {
    topology.declareLog(line);
    PublishingSession session = new PublishingSession(line, topology, patience, wake, nanoTime);
    line.connection().addShutdownListener(session::end);
    line.connection().addBlockedListener(session::block, session::unblock);
    for (int partition = 0; partition < windows.size(); partition++) {
      windows.get(partition).lost();
      session.lanes.add(session.new Lane(partition, windows.get(partition)));
    }
    return session;
  }

  /**
   * Publishes one round: one frame for each partition with pending drafts. Waits for all confirms,
   * but at most {@link #PROMPT}, so that a queue without a leader does not delay the others. Then
   * pauses before returning.
   */
  void publish() throws IOException, InterruptedException {
    if (undeclared) {
      undeclared = false;
      topology.declareLog(line);
    }
    if (blocked) {
      return;
    }
    Map<Lane, ConfirmWindow.Frame> round = new LinkedHashMap<>();
    int drafts = 0;
    for (Lane lane : lanes) {
      ConfirmWindow.Frame next = lane.window.next();
      if (next != null) {
        round.put(lane, next);
        drafts += next.drafts();
      }
    }
    if (round.isEmpty()) {
      return;
    }
    long began = System.nanoTime();
    CountDownLatch answers = new CountDownLatch(round.size());
    for (Map.Entry<Lane, ConfirmWindow.Frame> each : round.entrySet()) {
      each.getKey().publish(each.getValue(), answers);
    }
    answers.await(PROMPT.toMillis(), TimeUnit.MILLISECONDS);
    if (lanes.stream().noneMatch(lane -> lane.window.fillsFrame())) {
      LockSupport.parkNanos(pause(drafts, Duration.ofNanos(System.nanoTime() - began)).toNanos());
    }
  }

  /**
   * Returns how long the next round accumulates drafts, unless a frame is already full: zero after
   * a single draft, and up to three times the last round's duration after many. A round costs the
   * broker, the workers and their disks about the same for one draft as for hundreds.
   */
  static Duration pause(int drafts, Duration took) {
    if (drafts < 2) {
      return Duration.ZERO;
    }
    Duration pause = took.multipliedBy(Math.min(drafts / DRAFTS_PER_PAUSE, MOST_PAUSES));
    return Duration.ofNanos(
        Math.clamp(pause.toNanos(), SHORTEST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos()));
  }

  boolean isOpen() {
    return ended == null && line.isOpen();
  }

  /** Returns true if the broker has blocked publishing because it is low on memory or disk. */
  boolean isBlocked() {
    return blocked;
  }

  /** Returns true if the session has been open and unblocked for at least the confirm timeout. */
  boolean mustConfirm() {
    return isOpen() && !blocked && nanoTime.getAsLong() - openedNanos > patience.toNanos();
  }

  /** Returns true if this session has received a confirm. */
  boolean hasConfirmed() {
    return confirmed;
  }

  Line line() {
    return line;
  }

  /** Returns the reason why the session ended. */
  String end() {
    ShutdownSignalException reason = ended == null ? line.connection().getCloseReason() : ended;
    return reason == null ? "not known" : Line.why(reason);
  }

  private void end(ShutdownSignalException reason) {
    ended = reason;
    wake.run();
  }

  private void block(String reason) {
    blocked = true;
    LOG.warn("RabbitMQ at {} takes no messages for now: {}", line.address(), reason);
  }

  private void unblock() {
    openedNanos = nanoTime.getAsLong();
    blocked = false;
    LOG.info("RabbitMQ at {} takes messages again", line.address());
    wake.run();
  }

  /** The channel of one partition. */
  private final class Lane {

    private final String queue;
    private final ConfirmWindow window;

    /** Counts the confirms of the round that included the last frame. */
    private volatile @Nullable CountDownLatch round;

    /**
     * The unconfirmed frames by publish sequence number. Usually one; briefly two if a confirm from
     * the previous session completes the first.
     */
    private final NavigableMap<Long, ConfirmWindow.Frame> unanswered =
        new ConcurrentSkipListMap<>();

    private Channel channel;

    /**
     * Set when the broker returned a frame because the queue is missing. The confirm that follows a
     * return is not a success.
     */
    private volatile boolean returned;

    /**
     * Set when the channel has rejected a frame, which it may do forever: a RabbitMQ channel that
     * encountered a queue without a leader keeps contacting the dead leader.
     */
    private volatile boolean worn;

    Lane(int partition, ConfirmWindow window) throws IOException {
      this.queue = topology.queue(partition);
      this.window = window;
      this.channel = line.channel();
      prepare();
    }

    void publish(ConfirmWindow.Frame frame, CountDownLatch answers) throws IOException {
      if (worn) {
        replaceChannel();
      }
      round = answers;
      unanswered.put(channel.getNextPublishSeqNo(), frame);
      channel.basicPublish("", queue, true, PROPERTIES, frame.body());
    }

    private void replaceChannel() throws IOException {
      channel.abort();
      unanswered.clear();
      channel = line.channel();
      prepare();
      worn = false;
    }

    private void prepare() throws IOException {
      channel.addShutdownListener(
          signal -> {
            if (!signal.isInitiatedByApplication()) {
              end(signal);
            }
          });
      channel.addReturnListener(_ -> returned = true);
      channel.addConfirmListener(this::acked, this::nacked);
      channel.confirmSelect();
    }

    private void acked(long number, boolean multiple) {
      if (returned) {
        returned = false;
        undeclared = true;
        LOG.warn("RabbitMQ has no queue {}; it is declared again", queue);
        nacked(number, multiple);
      } else {
        confirmed = true;
        answered(number, multiple).forEach(window::confirmed);
        land();
      }
    }

    private void nacked(long number, boolean multiple) {
      worn = true;
      answered(number, multiple).forEach(window::refused);
      land();
    }

    private void land() {
      CountDownLatch answers = round;
      if (unanswered.isEmpty() && answers != null) {
        answers.countDown();
      }
    }

    private List<ConfirmWindow.Frame> answered(long number, boolean multiple) {
      if (!multiple) {
        ConfirmWindow.Frame frame = unanswered.remove(number);
        return frame == null ? List.of() : List.of(frame);
      }
      NavigableMap<Long, ConfirmWindow.Frame> upTo = unanswered.headMap(number, true);
      List<ConfirmWindow.Frame> frames = List.copyOf(upTo.values());
      upTo.clear();
      return frames;
    }
  }
}
