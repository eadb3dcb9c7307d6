package io.kodama.core.gateway.socket;

import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ClientFrameParser;
import io.kodama.core.protocol.CloseCode;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ProtocolFeature;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The part of the chat protocol that depends on neither the user nor their rooms: parsing, the
 * options of {@code hello}, error frames and draining. Confined to the channel's event loop unless
 * stated otherwise.
 */
public abstract class ProtocolConnection extends WebSocketConnection {

  /** The progress of draining this connection. */
  private enum DrainState {
    NO,
    ASKED,
    /**
     * The connection closes as soon as all its messages are acknowledged, and may not send new
     * ones.
     */
    FINISHING
  }

  /** A parsed frame takes more memory than its text, above all as a list of IDs. */
  private static final int PARSED_BYTES_PER_BYTE = 4;

  private final GatewayConfig config;
  private final Metrics metrics;
  private boolean wantsChanges;
  private boolean wantsProfileChanges;
  private boolean usesHead;

  /** Set by the first {@code hello}. */
  private volatile List<ProtocolFeature> features = List.of();

  private DrainState drainState = DrainState.NO;
  private volatile boolean askedToMove;

  /** The memory of the received messages that are not acknowledged yet, in KiB. */
  private int unacknowledged;

  private long earlyBytes;

  protected ProtocolConnection(
      long id, SocketWriter writer, GatewayConfig config, Duration tickPeriod, Metrics metrics) {
    super(
        id,
        writer,
        new WriteQueue(config.outboxBytes()),
        new IdleTimer(config.heartbeat(), tickPeriod, id));
    this.config = config;
    this.metrics = metrics;
  }

  /** Handles a frame from the client. */
  protected abstract void handle(ClientFrame frame);

  @Override
  protected final void onText(byte[] text) {
    if (!isOpen()) {
      int bytes = text.length * PARSED_BYTES_PER_BYTE;
      earlyBytes += bytes;
      writer().growth().add(bytes);
    }
    handle(ClientFrameParser.parse(text));
  }

  /** Returns the approximate memory of the frames that arrived before the welcome. */
  protected final long earlyBytes() {
    return earlyBytes;
  }

  // --- options

  /** Applies the options of the first {@code hello}. */
  protected final void acceptOptions(ClientFrame.Hello hello) {
    if (hello.batch()) {
      mergeFrames();
    }
    wantsChanges = hello.changes();
    wantsProfileChanges = hello.people();
    features = hello.features();
    usesHead = features.contains(ProtocolFeature.HEAD);
  }

  /** Returns whether the client subscribed to message changes. */
  public final boolean wantsChanges() {
    return wantsChanges;
  }

  /** Returns the accepted features. Thread-safe. */
  public final List<ProtocolFeature> features() {
    return features;
  }

  /** Returns whether the client observes only the rooms of its {@code focus} frames. */
  public final boolean usesFocus() {
    return features.contains(ProtocolFeature.FOCUS);
  }

  /** Returns whether the client requested {@link ProtocolFeature#HEAD}. */
  public final boolean usesHead() {
    return usesHead;
  }

  public final boolean wantsProfileChanges() {
    return wantsProfileChanges && isOpen();
  }

  /** Returns whether the client requested the {@code calls} feature. Thread-safe. */
  public final boolean usesCalls() {
    return features.contains(ProtocolFeature.CALLS);
  }

  // --- responses

  /**
   * Writes a frame from another client at once. Drops it if it would fill more than half of the
   * write queue, so that the sender cannot have this connection closed as too slow.
   */
  public final void sendOrDrop(byte[] frame) {
    boolean fits = outboxBytes() == 0 || outboxBytes() + frame.length <= config.outboxBytes() / 2;
    if (fits && enqueue(frame)) {
      flush();
    }
  }

  /** Returns whether the write queue has space for a large response. */
  public final boolean hasWriteCapacity() {
    return outboxBytes() <= config.outboxBytes() / 4;
  }

  /** Returns whether the queued frames are few enough to wait for a later flush. */
  public final boolean canWaitForFlush() {
    return outboxBytes() <= config.outboxBytes() / 16;
  }

  /** Responds to a frame about live events with an error about one of its rooms. */
  public final void reject(
      ClientFrame.Live frame,
      String room,
      ErrorCode code,
      String message,
      @Nullable Duration retryAfter) {
    String name = frame instanceof ClientFrame.Event event ? event.name() : null;
    sendError(
        code, message, new ErrorSubject(null, room.isEmpty() ? null : room, name), retryAfter);
  }

  /** Responds to a frame with an error that identifies the frame's subject. */
  public final void reject(
      ClientFrame frame, ErrorCode code, String message, @Nullable Duration retryAfter) {
    reject(frame, code, null, message, retryAfter);
  }

  public final void reject(
      ClientFrame frame,
      ErrorCode code,
      @Nullable ErrorReason reason,
      String message,
      @Nullable Duration retryAfter) {
    metrics.recordRejected(GatewayErrors.metric(code));
    send(ServerFrames.error(code, reason, message, GatewayErrors.subject(frame), retryAfter));
  }

  public final void sendError(
      ErrorCode code, String message, ErrorSubject subject, @Nullable Duration retryAfter) {
    metrics.recordRejected(GatewayErrors.metric(code));
    send(ServerFrames.error(code, null, message, subject, retryAfter));
  }

  // --- draining

  @Override
  protected int unacknowledged() {
    return unacknowledged;
  }

  public final boolean hasUnacknowledged() {
    return unacknowledged > 0;
  }

  /** Records that a message from the client was submitted to the ingest log. */
  public final void onSubmitted(int kibibytes) {
    unacknowledged += kibibytes;
    updateBackpressure();
  }

  /** Records that a submitted message was acknowledged or rejected. */
  public final void onAcknowledged(int kibibytes) {
    unacknowledged -= kibibytes;
    updateBackpressure();
    if (isFinishing()) {
      closeWhenAcknowledged();
    }
  }

  /**
   * Asks the client to reconnect after a delay. Returns false if it was already asked or is not
   * open.
   */
  public final boolean requestReconnect(Duration after) {
    if (drainState != DrainState.NO || !isOpen()) {
      return false;
    }
    drainState = DrainState.ASKED;
    send(ServerFrames.reconnect(after));
    return true;
  }

  /** Returns whether the connection is open and was not yet asked to move. Thread-safe. */
  public final boolean isMovable() {
    return !askedToMove && isOpen();
  }

  /**
   * Asks the client to reconnect for rebalancing, without closing the connection. The delay elapses
   * on the server, so a client that disconnects as soon as it is asked does not spend it offline.
   * Thread-safe.
   *
   * @param delayed runs a task on the event loop after the delay
   */
  public final void requestMove(Executor delayed) {
    askedToMove = true;
    delayed.execute(
        () -> {
          if (drainState == DrainState.NO && isOpen()) {
            send(ServerFrames.reconnect(Duration.ZERO));
          }
        });
  }

  public final void closeWhenAcknowledged() {
    drainState = DrainState.FINISHING;
    if (unacknowledged == 0) {
      close(CloseCode.RESTARTING);
    }
  }

  /** Returns whether the connection only waits for its last acks and accepts no new messages. */
  public final boolean isFinishing() {
    return drainState == DrainState.FINISHING;
  }
}
