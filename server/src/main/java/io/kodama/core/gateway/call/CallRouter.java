package io.kodama.core.gateway.call;

import io.kodama.core.call.Call;
import io.kodama.core.call.CallBus;
import io.kodama.core.call.CallDirectory;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.protocol.CallFrames;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.model.DeviceId;
import io.kodama.model.Ids;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Sends {@code call} frames and relays signals, from a cache of all running calls. Thread-safe.
 * Methods that take a connection must be called on its event loop.
 */
public final class CallRouter implements CallBus.Listener {

  public static final Job JOB = Job.delayed("call-reconciliation", Duration.ofSeconds(2));

  /** How long a version waits for its predecessors. */
  private static final Duration HOLD_TIME = Duration.ofMillis(500);

  /** How long the publisher of a change waits for an event loop that is stalled or shut down. */
  private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final CallBus bus;
  private final CallDirectory directory;
  private final String sessionPrefix;
  private final LongFunction<Optional<? extends CallConnection>> connections;

  /** Guarded by this object's lock, as are additions to {@link #fanOuts}. */
  private final CallSequencer sequencer = new CallSequencer(this::broadcast, this::afterHoldTime);

  private final Map<CallConnection.Shard, CallFanOut> fanOuts = new ConcurrentHashMap<>();

  /** The participants that were connected to this gateway at the last reconciliation. */
  private Set<String> lastConnected = Set.of();

  /**
   * @param connections finds a connection of this gateway by its id
   */
  public CallRouter(
      CallBus bus,
      CallDirectory directory,
      String gatewayId,
      LongFunction<Optional<? extends CallConnection>> connections) {
    this.bus = bus;
    this.directory = directory;
    this.sessionPrefix = gatewayId + Session.ID_SEPARATOR;
    this.connections = connections;
  }

  /** Subscribes to changes and loads the running calls. Blocks. */
  public void open() {
    bus.listen(this);
    List<Call> stored = directory.listCalls();
    synchronized (this) {
      stored.forEach(sequencer::apply);
    }
  }

  // --- call frames

  /** Sends the calls of all its rooms to a connection that has been welcomed. */
  public void sendCalls(CallConnection connection) {
    if (connection.callSession() != null) {
      fanOut(connection).sendCalls(connection);
    }
  }

  /** Sends the call of a room, if it has one, to a connection of a new member. */
  public void sendCall(CallConnection connection, RoomId room) {
    if (connection.callSession() != null) {
      fanOut(connection).sendCall(connection, room);
    }
  }

  private CallFanOut fanOut(CallConnection connection) {
    CallFanOut existing = fanOuts.get(connection.shard());
    if (existing != null) {
      return existing;
    }
    synchronized (this) {
      return fanOuts.computeIfAbsent(
          connection.shard(), shard -> new CallFanOut(shard, sequencer.running()));
    }
  }

  @Override
  public synchronized CompletionStage<Void> onChange(Call call) {
    return sequencer
        .offer(call)
        .thenCompose(_ -> afterQueuedTasks())
        .completeOnTimeout(null, APPLY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private CompletableFuture<Void> afterQueuedTasks() {
    return CompletableFuture.allOf(
        fanOuts.keySet().stream()
            .map(shard -> CompletableFuture.runAsync(() -> {}, shard))
            .toArray(CompletableFuture<?>[]::new));
  }

  private void broadcast(Call call) {
    EncodedCall version = new EncodedCall(call);
    fanOuts.forEach((shard, fanOut) -> shard.execute(() -> fanOut.apply(version)));
  }

  private void afterHoldTime(Runnable task) {
    CompletableFuture.delayedExecutor(HOLD_TIME.toMillis(), TimeUnit.MILLISECONDS)
        .execute(
            () -> {
              synchronized (this) {
                task.run();
              }
            });
  }

  // --- signals

  /** Relays a signal, or responds with an error. */
  public void signal(CallConnection sender, ClientFrame.Signal signal) {
    if (signal.data().bytes().length > CallFrames.MAX_SIGNAL_DATA_BYTES) {
      sender.reject(signal, ErrorCode.TOO_LARGE, "data can have at most 64 KiB.", null);
      return;
    }
    Session session = sender.callSession();
    Call call = Ids.parse(signal.callId()).flatMap(fanOut(sender)::find).orElse(null);
    if (session == null
        || call == null
        || !sender.isMember(call.roomId())
        || !call.hasParticipant(session.id())
        || !call.hasParticipant(signal.to())) {
      sender.reject(
          signal, ErrorCode.NOT_FOUND, "The sender or the recipient is not in this call.", null);
      return;
    }
    byte[] frame = CallFrames.signal(call.id(), session.id(), signal.data());
    bus.sendSignal(call.roomId(), signal.to(), frame)
        .exceptionallyAsync(
            _ -> {
              sender.reject(
                  signal,
                  ErrorCode.BUSY,
                  "The server cannot relay signals right now. Try again later.",
                  RETRY_DELAY);
              return null;
            },
            sender.shard());
  }

  /** Takes the lock so that a signal cannot overtake the {@code call} frame that prompted it. */
  @Override
  public synchronized void onSignal(RoomId room, String sessionId, byte[] frame) {
    CallConnection recipient = findConnection(sessionId).orElse(null);
    if (recipient != null) {
      recipient
          .shard()
          .execute(
              () -> {
                if (recipient.isMember(room)) {
                  recipient.sendOrDrop(frame);
                }
              });
    }
  }

  // --- sessions

  @Override
  public Optional<DeviceId> findDevice(UserId user, String sessionId) {
    return findSession(sessionId)
        .filter(session -> session.userId().equals(user))
        .map(Session::deviceId);
  }

  private Optional<Session> findSession(String sessionId) {
    return findConnection(sessionId).map(CallConnection::callSession);
  }

  private Optional<CallConnection> findConnection(String sessionId) {
    return sessionId.startsWith(sessionPrefix)
        ? Ids.parse(sessionId.substring(sessionPrefix.length())).flatMap(connections::apply)
        : Optional.empty();
  }

  // --- reconciliation

  /** Returns whether any call is running. */
  public boolean reconcile() {
    List<Call> known;
    synchronized (this) {
      known = sequencer.running();
    }
    List<Call> stored = directory.listCalls();
    synchronized (this) {
      sequencer.reconcile(known, stored);
    }
    renewParticipants(stored);
    return !stored.isEmpty() || !known.isEmpty();
  }

  /** Renews a participant once more after a close, so that their grace period is not cut short. */
  private void renewParticipants(List<Call> calls) {
    Set<String> connected =
        calls.stream()
            .flatMap(call -> call.participants().stream())
            .map(Call.Participant::sessionId)
            .filter(id -> findSession(id).isPresent())
            .collect(Collectors.toSet());
    Set<String> renewed = new HashSet<>(connected);
    renewed.addAll(lastConnected);
    if (!renewed.isEmpty()) {
      directory.renewParticipants(renewed);
    }
    lastConnected = connected;
  }
}
