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
 * One connection's worth of publishing: a channel with confirms for each partition. Ends with the
 * first failure of any of them; the next session publishes again what this one had not confirmed.
 *
 * <p>{@link #publish} is called by the publisher's thread and blocks while the socket takes no
 * more. Answers come on the I/O thread of the connection, on which receipts are completed.
 */
public final class PublishingSession {

  private static final Logger LOG = LoggerFactory.getLogger(PublishingSession.class);

  /** Persistent; quorum queues are in any case. */
  private static final AMQP.BasicProperties PROPERTIES = MessageProperties.PERSISTENT_BASIC;

  /** How long a round waits for its last answer. */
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
   * Furnishes the broker and opens the channels. From here on the windows' unconfirmed frames are
   * this session's.
   *
   * @param line becomes the session's to close, unless this fails
   * @param patience how long a confirm may take
   * @param wake called when something changed that {@link #publish} should see; any thread
   * @throws UnusableBrokerException when the log in the broker has other partitions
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
   * Publishes a round: for each partition a frame of what waits for it. Returns when all are
   * answered, or after {@link #PROMPT}, because a queue that has lost its leader must not hold up
   * the others, and then after a pause.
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
   * How long the next round gathers drafts before it leaves, unless a frame is full already: not at
   * all after a single draft, up to three times as long as the last one took after many. A round
   * costs the broker, the workers and their disks about the same for one draft and for hundreds.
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

  /** Whether the broker takes nothing because it is short of memory or disk. */
  boolean isBlocked() {
    return blocked;
  }

  /** Whether it has been open, and not blocked, for as long as a confirm may take. */
  boolean mustConfirm() {
    return isOpen() && !blocked && nanoTime.getAsLong() - openedNanos > patience.toNanos();
  }

  /** Whether anything was ever confirmed on it. */
  boolean hasConfirmed() {
    return confirmed;
  }

  Line line() {
    return line;
  }

  /** Why it is not open any more. */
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

  /** One partition's channel. */
  private final class Lane {

    private final String queue;
    private final ConfirmWindow window;

    /** Counts the answers of the round that the last frame left in. */
    private volatile @Nullable CountDownLatch round;

    /**
     * What was published here and not answered, by publish number. One frame, but for a moment two
     * when a confirm that belongs to the session before completes the first of them.
     */
    private final NavigableMap<Long, ConfirmWindow.Frame> unanswered =
        new ConcurrentSkipListMap<>();

    private Channel channel;

    /** The broker has no such queue; the confirm that follows a return confirms nothing. */
    private volatile boolean returned;

    /**
     * The channel has refused a frame, and may do so for ever: for RabbitMQ a channel that met a
     * queue without a leader asks the dead one again each time.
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
