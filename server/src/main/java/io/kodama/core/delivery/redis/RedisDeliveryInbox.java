package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.Backlog;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.model.RoomId;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gateway's side of {@link RedisDelivery}, which documents the keys. The Redis I/O thread puts
 * envelopes into a {@link Backlog} of 32 MiB, whose thread decodes them. A small envelope is
 * decoded immediately if the queue is idle.
 *
 * <p>The receiver is notified of a possible loss in these cases:
 *
 * <ul>
 *   <li>The connection broke. It is notified after Redis has confirmed the new subscription and has
 *       all rooms.
 *   <li>Redis lost the lease (it was flushed or restarted, or the lease expired during a pause of
 *       this process or Redis), or a command failed. It is notified after all rooms are registered
 *       again, which starts within {@link #BEAT} and takes about half a second for 100,000 rooms.
 *   <li>An envelope is missing from a publisher's sequence, contains an item that this version
 *       cannot decode, or did not fit into the queue.
 * </ul>
 */
public final class RedisDeliveryInbox implements DeliveryInbox {

  private static final Logger LOG = LoggerFactory.getLogger(RedisDeliveryInbox.class);
  private static final LuaScript BEATS = LuaScript.named("delivery_beat");
  private static final Duration BEAT = Duration.ofMillis(500);

  /**
   * Ten heartbeats: how long a gateway or Redis may pause before the gateway is considered gone.
   */
  private static final Duration LEASE = Duration.ofSeconds(5);

  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(40);
  private static final long MAX_BYTES = 32L << 20;

  /** Decoding an envelope up to this size is cheaper than waking the queue's thread. */
  private static final int SHORT_BYTES = 4 << 10;

  private final RedisClients redis;
  private final String gatewayId;
  private final Duration lease;
  private final Address address;
  private final Registration registration;
  private final Continuity continuity = new Continuity();
  private final CompletableFuture<Void> opened = new CompletableFuture<>();
  private final AtomicBoolean opening = new AtomicBoolean();
  private final AtomicBoolean beating = new AtomicBoolean();
  private volatile @Nullable Backlog backlog;
  private volatile @Nullable Subscription subscription;
  private volatile @Nullable Future<?> beats;
  private volatile boolean closed;

  /**
   * @param redis not closed by this class
   * @param gatewayId unique per process start
   */
  public RedisDeliveryInbox(RedisClients redis, String gatewayId) {
    this(redis, gatewayId, LEASE);
  }

  RedisDeliveryInbox(RedisClients redis, String gatewayId, Duration lease) {
    this.redis = redis;
    this.lease = lease;
    this.gatewayId = gatewayId;
    this.address = Address.of(gatewayId);
    this.registration = new Registration(redis, address, this::lost);
  }

  @Override
  public String gatewayId() {
    return gatewayId;
  }

  /** Fails if Redis is still unavailable after about half a minute. */
  @Override
  public CompletionStage<Void> open(Receiver receiver) {
    if (closed || !opening.compareAndSet(false, true)) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(closed ? "the inbox is closed" : "the inbox is open already"));
    }
    backlog = Backlog.start(receiver, MAX_BYTES, redis::nanoTime);
    Thread.ofVirtual().name("delivery-open").start(this::listen);
    return opened.copy().orTimeout(OPEN_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Runs on a virtual thread, because connecting blocks. */
  private void listen() {
    try {
      Subscription listening =
          new Subscription(redis, new Channel(), Keys.gateway(address), Keys.gateway(Address.ALL));
      synchronized (this) {
        if (closed) {
          listening.close();
          return;
        }
        subscription = listening;
        beats = redis.every(BEAT, this::tick);
      }
      LOG.atInfo()
          .addKeyValue("gatewayId", gatewayId)
          .addKeyValue("channel", Keys.gateway(address))
          .log("listening to deliveries");
      beat();
    } catch (RuntimeException e) {
      opened.completeExceptionally(e);
    }
  }

  private final class Channel implements Subscription.Listener {

    @Override
    public void onMessage(String channel, byte[] message) {
      Backlog into = backlog;
      if (into != null) {
        boolean isForAll = channel.equals(Keys.gateway(Address.ALL));
        Backlog.Hint hint = receiver -> read(message, isForAll, receiver);
        if (message.length > SHORT_BYTES || !into.tellIfIdle(hint)) {
          into.offer(hint, message.length);
        }
      }
    }

    @Override
    public void onConfirmed() {
      beat();
    }

    @Override
    public void onBroken() {
      registration.doubt();
    }
  }

  @Override
  public CompletionStage<Void> subscribe(Collection<RoomId> rooms) {
    return registration.add(List.copyOf(rooms)).copy();
  }

  @Override
  public void unsubscribe(Collection<RoomId> rooms) {
    registration.remove(List.copyOf(rooms));
  }

  @Override
  public boolean isReady() {
    return !closed && listens() && registration.isCertain() && redis.isReady();
  }

  private boolean listens() {
    Subscription now = subscription;
    return now != null && now.isConfirmed();
  }

  private void tick() {
    Subscription now = subscription;
    if (now != null) {
      now.repair();
    }
    beat();
    registration.refresh();
    registration.expire();
  }

  /**
   * Renews the lease. Only one heartbeat is in flight at a time, so heartbeats are skipped while
   * Redis is slow.
   */
  private void beat() {
    if (closed || !beating.compareAndSet(false, true)) {
      return;
    }
    boolean listened = listens();
    redis
        .run(
            BEATS,
            List.of(Keys.GATEWAYS),
            List.of(address, lease.toMillis(), Keys.gateway(address)))
        .whenComplete(
            (answer, failure) -> {
              try {
                if (failure != null) {
                  registration.doubt();
                } else {
                  beaten((Long) answer.get(0) == 1, (Long) answer.get(1) > 0, listened);
                }
              } finally {
                // Only now, so that the next reply cannot be handled before this one.
                beating.set(false);
              }
            });
  }

  /**
   * Handles the reply to a heartbeat.
   *
   * @param stood whether the lease still existed
   * @param heard whether Redis has a subscriber on the channel
   * @param listened whether the subscription was confirmed when the heartbeat was sent
   */
  private void beaten(boolean stood, boolean heard, boolean listened) {
    Subscription now = subscription;
    if (!stood) {
      registration.doubt();
    }
    if (now != null && listened && !heard) {
      now.broken();
    }
    if (heard && listens()) {
      registration.registerIfInDoubt();
      opened.complete(null);
    }
  }

  /**
   * Called by one thread at a time.
   *
   * @param isForAll whether the envelope was broadcast, regardless of the rooms held
   */
  private void read(byte[] message, boolean isForAll, Receiver receiver) {
    Envelope envelope = Envelope.read(message).orElse(null);
    if (envelope == null) {
      lost();
      return;
    }
    boolean follows = continuity.follows(envelope.publisher(), envelope.number(), isForAll);
    if (!follows || !envelope.isComplete()) {
      LOG.atDebug().log(
          "envelope {} of publisher {}: {}",
          envelope.number(),
          Long.toHexString(envelope.publisher()),
          follows ? "holds what this version cannot read" : "does not follow the last");
      lost();
    }
    for (Hint hint : envelope.hints()) {
      if (!closed) {
        if (isForAll) {
          hint.in(registration::holds)
              .ifPresent(held -> tell(envelope.publisher(), held, receiver));
        } else {
          hint.rooms().forEach(this::requireHeld);
          tell(envelope.publisher(), hint, receiver);
        }
      }
    }
  }

  private void tell(long publisher, Hint hint, Receiver receiver) {
    switch (hint) {
      case Hint.Committed(var messages, var at) -> receiver.onMessages(messages, at);
      case Hint.Signal(var signal) -> receiver.onSignal(signal);
      case Hint.Changed(long id, var change) ->
          applied(receiver.onChange(change))
              .thenRun(() -> Changes.reply(redis, publisher, id, address));
      case Hint.State(var change) -> receiver.onStateChange(change);
      case Hint.Direct(var directive) -> receiver.onDirective(directive);
    }
  }

  private void requireHeld(RoomId room) {
    if (!registration.holds(room)) {
      registration.stray(room);
    }
  }

  /** Always completes normally. A failed change counts as a loss. */
  private CompletionStage<Void> applied(CompletionStage<Void> change) {
    return change.exceptionally(
        failure -> {
          LOG.atError().setCause(failure).log("a change could not be applied");
          lost();
          return null;
        });
  }

  private void lost() {
    Backlog told = backlog;
    if (told != null) {
      told.lost();
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    opened.completeExceptionally(new IllegalStateException("the inbox is closed"));
    Future<?> ticking = beats;
    if (ticking != null) {
      ticking.cancel(false);
    }
    Backlog queue = backlog;
    if (queue != null) {
      queue.close();
    }
    registration.close();
    leave();
  }

  /**
   * Best effort. Otherwise the lease expires, and its entries are removed when they are next
   * encountered.
   */
  private void leave() {
    Subscription listening = subscription;
    if (listening != null) {
      redis.send(
          commands ->
              commands.zrem(Keys.GATEWAYS, address.toString().getBytes(StandardCharsets.US_ASCII)));
      listening.close();
    }
  }
}
