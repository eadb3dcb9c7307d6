package io.kodama.platform.ids.redis;

import io.kodama.platform.ids.NodeNumber;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node number leased through a Redis entry and renewed twice a second. Thread-safe. Only {@link
 * #current} blocks, for at most four seconds, which is less than PostgreSQL allows a transaction to
 * be idle.
 *
 * <h2>Why ids are unique across processes</h2>
 *
 * <p>An id contains its timestamp, so two holders of a number conflict only if their timestamps
 * overlap. All durations below are defined in {@link Timing}.
 *
 * <ol>
 *   <li><i>Redis keeps its data.</i> A number is acquired only if it has no entry. An entry expires
 *       an hour after its last renewal. The lease expires half an hour after the last renewal was
 *       <em>requested</em>, by the holder's monotonic clock or its wall clock, whichever comes
 *       first (the former stops while a machine sleeps, the latter can be set). A released number
 *       stays reserved for a minute. The last timestamp of one holder and the first of the next are
 *       therefore half an hour apart after a crash and a minute apart after a close. Node clocks
 *       may differ by that much, including any backward adjustment while {@link
 *       io.kodama.platform.ids.IdGenerator} was running.
 *   <li><i>A holder pauses</i> (garbage collection, SIGSTOP, a sleeping machine) and finds its
 *       lease expired. It regains the number only if Redis still has <em>its</em> entry, in which
 *       case no other process has held it. {@link io.kodama.platform.ids.NodeNumber.Lease} explains
 *       why a pause between the check and the use of an id is harmless.
 *   <li><i>Redis loses its data</i> through a command, a restart or a failover. Each lease holder
 *       registers its number again with the next renewal, within three and a half seconds even if
 *       that requires a timeout and a new connection. A process that acquires a number from a Redis
 *       whose data is less than a minute old must leave it unused for five seconds and then find
 *       its entry intact; otherwise it starts over. A holder may register its number again only
 *       while its lease lasts, and extends the lease only if the response arrives before it
 *       expires.
 *   <li><i>Remaining risk.</i> Redis loses its data, a holder cannot reach it for five seconds or
 *       more, and another process that can reach it randomly picks that holder's number out of
 *       1,024. Both then generate ids with it until the first reaches Redis, for at most half an
 *       hour. Or, after Redis lost its data, a node whose clock is five seconds behind picks the
 *       number of a crashed holder. The database rejects any resulting duplicate: {@code UNIQUE
 *       (message_id)} causes the batch to be retried with new ids, and the primary keys of rooms,
 *       users and token families fail the request. A duplicate id is never stored.
 * </ol>
 *
 * <p>The lease survives a Redis outage for half an hour, so that messages continue to be stored.
 * After that, {@link #current} fails until Redis is back.
 *
 * <p>Keys: {@code kodama:ids:node:<number>} is a string of about 120 bytes with the owner and a
 * random token. It expires an hour after the last renewal, or after a minute if it is unconfirmed
 * or released. {@code kodama:ids:since} is a string with the Redis time, in milliseconds, at which
 * Redis was found empty. It does not expire.
 */
public final class RedisNodeNumber implements NodeNumber {

  /**
   * @param validity the lease duration, from when the last renewal was requested
   * @param entryTtl the TTL of an entry after a renewal; well above {@code validity}
   * @param reservationTtl the TTL of an unconfirmed or released entry
   * @param settleTime how long Redis must have kept its data before it is trusted to know all
   *     holders
   * @param quarantine how long a number from an untrusted Redis stays unused
   * @param acquireTimeout the maximum wait for a lease
   */
  record Timing(
      Duration validity,
      Duration entryTtl,
      Duration reservationTtl,
      Duration settleTime,
      Duration quarantine,
      Duration acquireTimeout) {

    static final Timing DEFAULT =
        new Timing(
            Duration.ofMinutes(30),
            Duration.ofHours(1),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            Duration.ofSeconds(5),
            Duration.ofSeconds(4));
  }

  private static final Logger LOG = LoggerFactory.getLogger(RedisNodeNumber.class);
  private static final LuaScript ACQUIRE = LuaScript.load("node_number_take");
  private static final LuaScript RENEW = LuaScript.load("node_number_confirm");
  private static final LuaScript RELEASE = LuaScript.load("node_number_release");
  private static final String SINCE_KEY = "kodama:ids:since";
  private static final Duration RENEWAL_INTERVAL = Duration.ofMillis(500);

  /**
   * This process's entry in Redis.
   *
   * @param token a token that is unique to each acquisition
   * @param usableNanos the earliest time at which the claim may become a lease
   */
  private record Claim(int number, String token, long usableNanos) {
    String key() {
      return "kodama:ids:node:" + number;
    }
  }

  private final class RedisLease implements Lease {
    private final int number;
    private volatile long untilNanos;
    private volatile long untilMillis;

    RedisLease(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }

    @Override
    public boolean isHeld() {
      return this == lease && nanoTime.getAsLong() - untilNanos < 0 && clock.millis() < untilMillis;
    }
  }

  private final RedisClients redis;
  private final String owner;
  private final Timing timing;
  private final LongSupplier nanoTime;
  private final InstantSource clock;
  private final Future<?> renewalTask;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition granted = lock.newCondition();
  private volatile @Nullable RedisLease lease;
  private @Nullable Claim claim;
  private boolean requestInFlight;
  private boolean exhausted;
  private boolean closed;

  /**
   * Starts acquiring a number in the background.
   *
   * @param redis not closed by this object
   * @param owner the process name, stored in Redis for diagnostics
   */
  public RedisNodeNumber(RedisClients redis, String owner) {
    this(redis, owner, Timing.DEFAULT, System::nanoTime, InstantSource.system());
  }

  RedisNodeNumber(
      RedisClients redis, String owner, Timing timing, LongSupplier nanoTime, InstantSource clock) {
    this.redis = redis;
    this.owner = owner;
    this.timing = timing;
    this.nanoTime = nanoTime;
    this.clock = clock;
    this.renewalTask = redis.every(RENEWAL_INTERVAL, this::acquireOrRenew);
    acquireOrRenew();
  }

  @Override
  public Lease current() {
    RedisLease currentLease = lease;
    return currentLease != null && currentLease.isHeld() ? currentLease : await();
  }

  private Lease await() {
    acquireOrRenew();
    lock.lock();
    try {
      long left = timing.acquireTimeout().toNanos();
      while (!closed) {
        RedisLease currentLease = lease;
        if (currentLease != null && currentLease.isHeld()) {
          return currentLease;
        }
        if (left <= 0) {
          throw new IllegalStateException(
              "no node number is available for ID generation: " + reason());
        }
        left = granted.awaitNanos(left);
      }
      throw new IllegalStateException("the node number was released");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for a node number", e);
    } finally {
      lock.unlock();
    }
  }

  private String reason() {
    if (exhausted) {
      return "all " + (MAX + 1) + " are taken";
    }
    return claim == null
        ? "Redis is not responding"
        : "number " + claim.number() + " is not free yet";
  }

  @Override
  public boolean isReady() {
    RedisLease currentLease = lease;
    return currentLease != null && currentLease.isHeld();
  }

  /**
   * Releases the number, which stays reserved for a minute. Best effort: on failure, it stays
   * reserved for an hour.
   */
  @Override
  public void close() {
    Claim released;
    lock.lock();
    try {
      closed = true;
      lease = null;
      released = claim;
      claim = null;
      granted.signalAll();
    } finally {
      lock.unlock();
    }
    renewalTask.cancel(false);
    if (released != null) {
      redis.run(
          RELEASE,
          List.of(released.key()),
          List.of(released.token(), timing.reservationTtl().toMillis()));
    }
  }

  /** Acquires a number or renews the current claim. At most one request is in flight. */
  private void acquireOrRenew() {
    Claim currentClaim;
    boolean mayReregister;
    lock.lock();
    try {
      if (closed || requestInFlight) {
        return;
      }
      requestInFlight = true;
      currentClaim = claim;
      mayReregister = isReady();
    } finally {
      lock.unlock();
    }
    if (currentClaim == null) {
      acquire();
    } else {
      renew(currentClaim, mayReregister);
    }
  }

  private void acquire() {
    RandomGenerator random = RandomGenerator.getDefault();
    String token = owner + " " + HexFormat.of().toHexDigits(random.nextLong());
    redis
        .run(
            ACQUIRE,
            List.of(SINCE_KEY),
            List.of(
                token,
                timing.reservationTtl().toMillis(),
                random.nextInt(MAX + 1),
                MAX,
                timing.settleTime().toMillis()))
        .whenComplete(
            (response, failure) -> {
              boolean again = false;
              lock.lock();
              try {
                requestInFlight = false;
                again = failure == null && !closed && onAcquired(token, response);
              } finally {
                lock.unlock();
              }
              if (again) {
                acquireOrRenew();
              }
            });
  }

  /**
   * Handles the response to an acquisition and returns true if the claim should be confirmed
   * immediately. Requires the lock.
   */
  private boolean onAcquired(String token, List<Object> response) {
    int number = Math.toIntExact((Long) response.getFirst());
    boolean none = number < 0;
    if (none && !exhausted) {
      LOG.atError().log("All {} node numbers are taken; retrying until one is free", MAX + 1);
    }
    exhausted = none;
    if (none) {
      return false;
    }
    boolean isSettled = (Long) response.get(1) == 1;
    claim = newClaim(number, token, isSettled);
    return isSettled;
  }

  private Claim newClaim(int number, String token, boolean isSettled) {
    long quarantine = isSettled ? 0 : timing.quarantine().toNanos();
    return new Claim(number, token, nanoTime.getAsLong() + quarantine);
  }

  private void renew(Claim currentClaim, boolean mayReregister) {
    long requestedNanos = nanoTime.getAsLong();
    long requestedMillis = clock.millis();
    redis
        .run(
            RENEW,
            List.of(currentClaim.key(), SINCE_KEY),
            List.of(currentClaim.token(), timing.entryTtl().toMillis(), mayReregister ? 1 : 0))
        .whenComplete(
            (response, failure) -> {
              boolean again = false;
              lock.lock();
              try {
                requestInFlight = false;
                if (failure == null && !closed) {
                  String found = RedisClients.text(response.getFirst());
                  again = onRenewed(currentClaim, found, requestedNanos, requestedMillis);
                }
              } finally {
                lock.unlock();
              }
              if (again) {
                acquireOrRenew();
              }
            });
  }

  /**
   * Handles the response to a renewal and returns true if another number must be acquired. Requires
   * the lock.
   */
  private boolean onRenewed(
      Claim currentClaim, String found, long requestedNanos, long requestedMillis) {
    return switch (found) {
      case "stands" -> {
        if (isReady() || requestedNanos - currentClaim.usableNanos() >= 0) {
          extendLease(currentClaim.number(), requestedNanos, requestedMillis);
        }
        yield false;
      }
      case "entered" -> {
        if (isReady()) {
          LOG.atInfo().log("Node number {} was missing from Redis", currentClaim.number());
          extendLease(currentClaim.number(), requestedNanos, requestedMillis);
        } else {
          claim = newClaim(currentClaim.number(), currentClaim.token(), false);
        }
        yield false;
      }
      default -> {
        LOG.atWarn().log("Node number {} is {}; claiming another", currentClaim.number(), found);
        lease = null;
        claim = null;
        yield true;
      }
    };
  }

  /** Extends the lease, or starts a new one if it has expired. */
  private void extendLease(int number, long requestedNanos, long requestedMillis) {
    RedisLease currentLease = lease;
    RedisLease extended =
        currentLease != null && currentLease.isHeld() ? currentLease : new RedisLease(number);
    extended.untilNanos = requestedNanos + timing.validity().toNanos();
    extended.untilMillis = requestedMillis + timing.validity().toMillis();
    if (!extended.equals(currentLease)) {
      LOG.atInfo().log("This process generates IDs with node number {}", number);
      lease = extended;
    }
    granted.signalAll();
  }
}
