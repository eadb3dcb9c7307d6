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
 * A gateway's side of {@link RedisDelivery}, which lists the keys. Envelopes go from Redis' I/O
 * thread into a {@link Backlog} of 32 MiB, and are opened by its thread; a short one that finds it
 * idle is opened at once.
 *
 * <p>The receiver is told of a possible loss when
 *
 * <ul>
 *   <li>the connection broke: after Redis has confirmed the subscription again and has every room;
 *   <li>Redis forgot the lease (it was emptied or restarted, or the lease ended while this process
 *       or Redis stood still), or a command failed: after every room is registered anew, which
 *       begins within {@link #BEAT} and takes about half a second for 100,000 rooms;
 *   <li>an envelope is missing in a publisher's numbers, holds what this version cannot read, or
 *       found the backlog full.
 * </ul>
 */
public final class RedisDeliveryInbox implements DeliveryInbox {

  private static final Logger LOG = LoggerFactory.getLogger(RedisDeliveryInbox.class);
  private static final LuaScript BEATS = LuaScript.named("delivery_beat");
  private static final Duration BEAT = Duration.ofMillis(500);

  /** Ten beats: what a gateway or Redis may stand still before the gateway counts as gone. */
  private static final Duration LEASE = Duration.ofSeconds(5);

  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(40);
  private static final long MAX_BYTES = 32L << 20;

  /** An envelope that costs less than waking the thread of the backlog. */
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
   * @param redis not closed by this
   * @param gatewayId unique to each start of the process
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

  /** Fails when Redis is still away after half a minute. */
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

  /** Virtual thread: connecting blocks. */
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

  /** Renews the lease. One at a time: while Redis is slow, beats are left out. */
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
   * @param stood whether the lease was there
   * @param heard whether Redis has somebody listening on the channel
   * @param listened whether we believed so when we asked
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
   * @param isForAll whether every gateway got it, whatever rooms it holds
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

  /** Completes with a change in any case; one that failed counts as lost. */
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

  /** Best effort: the lease ends by itself, and what hangs on it is cleared by who meets it. */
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
