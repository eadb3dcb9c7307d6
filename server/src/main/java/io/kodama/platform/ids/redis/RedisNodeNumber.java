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
 * A node number that is this process's own by an entry in Redis, confirmed twice a second. Any
 * thread; only {@link #current} ever waits, four seconds at most, which is less than PostgreSQL
 * lets a transaction stand still.
 *
 * <h2>Why no two processes make the same id</h2>
 *
 * <p>An id holds its time, so two holders of a number harm each other only where the times in their
 * ids overlap. All times below are chosen in {@link Timing}.
 *
 * <ol>
 *   <li><i>While Redis keeps what it is told.</i> A number is taken only when it has no entry. An
 *       entry lives an hour from its last confirmation; the right ends half an hour after the last
 *       confirmation was <em>asked for</em>, by the monotonic clock of its holder and by its wall
 *       clock, whichever is first (the one stands still while a machine sleeps, the other may be
 *       set). A number that is given up rests for a minute. So between the last time in the ids of
 *       one holder and the first of the next lies half an hour after a crash and a minute after a
 *       close: clocks of nodes may differ by as much, counting what a clock was set back while
 *       {@link io.kodama.platform.ids.IdGenerator} went on.
 *   <li><i>A holder that stood still</i> (garbage collection, SIGSTOP, a sleeping machine) finds
 *       its right ended. It holds the number again only when Redis still has <em>its</em> entry, in
 *       which case nobody else has had one. {@link io.kodama.platform.ids.NodeNumber.Right} tells
 *       why a pause between the check and the use of an id does no harm.
 *   <li><i>When Redis was emptied</i>, by a command, a restart or a failover, whoever holds a right
 *       enters its number again with the next confirmation, within three and a half seconds even if
 *       that waits for a timeout and a new connection. Whoever takes a number from a Redis that was
 *       not there a minute ago must leave it unused for five, and then must find its entry
 *       untouched; if it was lost meanwhile, it begins again. A holder may only enter its number
 *       again while its right lasts, and extends it only if the answer comes before it ends.
 *   <li><i>What remains:</i> Redis is emptied, a holder cannot reach it for five seconds and more,
 *       another process can, and picks that holder's number of 1,024 at random. Both then make ids
 *       under it, until the first reaches Redis, at most half an hour. Or a number that was a
 *       crashed holder's is picked after Redis was emptied, by a node whose clock is five seconds
 *       behind. What then repeats, the database refuses: {@code UNIQUE (message_id)}, after which
 *       the batch is run again with other ids, and the primary keys of rooms, users and token
 *       families, where the request fails. No repeated id is ever stored.
 * </ol>
 *
 * <p>The right outlasts an absent Redis by half an hour, so that messages go on being stored. Where
 * that is not enough {@link #current} fails until Redis is back.
 *
 * <p>Keys: {@code kodama:ids:node:<number>}, a string: owner and a random mark; lives an hour from
 * the last confirmation, a minute when not confirmed yet or given up; about 120 bytes. {@code
 * kodama:ids:since}, a string: the milliseconds of Redis' clock at which it was found empty; lives
 * as long as Redis keeps it.
 */
public final class RedisNodeNumber implements NodeNumber {

  /**
   * @param validity of the right, from when its last confirmation was asked for
   * @param life of an entry, from its last confirmation; well above {@code validity}
   * @param rest life of an entry that is not confirmed yet or was given up
   * @param settled how long a Redis must have kept what it has until it is trusted to know all
   *     holders
   * @param quarantine how long a number stays unused that comes from a Redis not trusted
   * @param patience longest wait for a right
   */
  record Timing(
      Duration validity,
      Duration life,
      Duration rest,
      Duration settled,
      Duration quarantine,
      Duration patience) {

    static final Timing USUAL =
        new Timing(
            Duration.ofMinutes(30),
            Duration.ofHours(1),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            Duration.ofSeconds(5),
            Duration.ofSeconds(4));
  }

  private static final Logger LOG = LoggerFactory.getLogger(RedisNodeNumber.class);
  private static final LuaScript TAKE = LuaScript.named("node_number_take");
  private static final LuaScript CONFIRM = LuaScript.named("node_number_confirm");
  private static final LuaScript RELEASE = LuaScript.named("node_number_release");
  private static final String SINCE = "kodama:ids:since";
  private static final Duration CONFIRMATION = Duration.ofMillis(500);

  /**
   * An entry of ours in Redis.
   *
   * @param mark unique to each taking
   * @param usableNanos from when on it may become a right
   */
  private record Claim(int number, String mark, long usableNanos) {
    String key() {
      return "kodama:ids:node:" + number;
    }
  }

  private final class Held implements Right {
    private final int number;
    private volatile long untilNanos;
    private volatile long untilMillis;

    Held(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }

    @Override
    public boolean isHeld() {
      return this == right && nanoTime.getAsLong() - untilNanos < 0 && clock.millis() < untilMillis;
    }
  }

  private final RedisClients redis;
  private final String owner;
  private final Timing timing;
  private final LongSupplier nanoTime;
  private final InstantSource clock;
  private final Future<?> confirmations;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition granted = lock.newCondition();
  private volatile @Nullable Held right;
  private @Nullable Claim claim;
  private boolean asking;
  private boolean exhausted;
  private boolean closed;

  /**
   * Begins to take a number; does not wait for it.
   *
   * @param redis not closed by this
   * @param owner the name of this process, for whoever looks into Redis
   */
  public RedisNodeNumber(RedisClients redis, String owner) {
    this(redis, owner, Timing.USUAL, System::nanoTime, InstantSource.system());
  }

  RedisNodeNumber(
      RedisClients redis, String owner, Timing timing, LongSupplier nanoTime, InstantSource clock) {
    this.redis = redis;
    this.owner = owner;
    this.timing = timing;
    this.nanoTime = nanoTime;
    this.clock = clock;
    this.confirmations = redis.every(CONFIRMATION, this::ask);
    ask();
  }

  @Override
  public Right current() {
    Held now = right;
    return now != null && now.isHeld() ? now : await();
  }

  private Right await() {
    ask();
    lock.lock();
    try {
      long left = timing.patience().toNanos();
      while (!closed) {
        Held now = right;
        if (now != null && now.isHeld()) {
          return now;
        }
        if (left <= 0) {
          throw new IllegalStateException("no node number for ids: " + reason());
        }
        left = granted.awaitNanos(left);
      }
      throw new IllegalStateException("the node number was given up");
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
        ? "Redis does not answer"
        : "number " + claim.number() + " is not free yet";
  }

  @Override
  public boolean isReady() {
    Held now = right;
    return now != null && now.isHeld();
  }

  /** The number stays taken for a minute. Best effort: otherwise for an hour. */
  @Override
  public void close() {
    Claim given;
    lock.lock();
    try {
      closed = true;
      right = null;
      given = claim;
      claim = null;
      granted.signalAll();
    } finally {
      lock.unlock();
    }
    confirmations.cancel(false);
    if (given != null) {
      redis.run(RELEASE, List.of(given.key()), List.of(given.mark(), timing.rest().toMillis()));
    }
  }

  /** Asks for a number, or for the confirmation of the one there is. One question at a time. */
  private void ask() {
    Claim standing;
    boolean enterAgain;
    lock.lock();
    try {
      if (closed || asking) {
        return;
      }
      asking = true;
      standing = claim;
      enterAgain = isReady();
    } finally {
      lock.unlock();
    }
    if (standing == null) {
      take();
    } else {
      confirm(standing, enterAgain);
    }
  }

  private void take() {
    RandomGenerator random = RandomGenerator.getDefault();
    String mark = owner + " " + HexFormat.of().toHexDigits(random.nextLong());
    redis
        .run(
            TAKE,
            List.of(SINCE),
            List.of(
                mark,
                timing.rest().toMillis(),
                random.nextInt(MAX + 1),
                MAX,
                timing.settled().toMillis()))
        .whenComplete(
            (answer, failure) -> {
              boolean again = false;
              lock.lock();
              try {
                asking = false;
                again = failure == null && !closed && taken(mark, answer);
              } finally {
                lock.unlock();
              }
              if (again) {
                ask();
              }
            });
  }

  /** Under the lock; whether there is a claim to be confirmed now. */
  private boolean taken(String mark, List<Object> answer) {
    int number = Math.toIntExact((Long) answer.getFirst());
    boolean none = number < 0;
    if (none && !exhausted) {
      LOG.atError().log("all {} node numbers are taken; one is asked for until there is", MAX + 1);
    }
    exhausted = none;
    if (none) {
      return false;
    }
    boolean isSettled = (Long) answer.get(1) == 1;
    claim = claimed(number, mark, isSettled);
    return isSettled;
  }

  private Claim claimed(int number, String mark, boolean isSettled) {
    long quarantine = isSettled ? 0 : timing.quarantine().toNanos();
    return new Claim(number, mark, nanoTime.getAsLong() + quarantine);
  }

  private void confirm(Claim standing, boolean enterAgain) {
    long askedNanos = nanoTime.getAsLong();
    long askedMillis = clock.millis();
    redis
        .run(
            CONFIRM,
            List.of(standing.key(), SINCE),
            List.of(standing.mark(), timing.life().toMillis(), enterAgain ? 1 : 0))
        .whenComplete(
            (answer, failure) -> {
              boolean again = false;
              lock.lock();
              try {
                asking = false;
                if (failure == null && !closed) {
                  String found = RedisClients.text(answer.getFirst());
                  again = confirmed(standing, found, askedNanos, askedMillis);
                }
              } finally {
                lock.unlock();
              }
              if (again) {
                ask();
              }
            });
  }

  /** Under the lock; whether to ask for another number now. */
  private boolean confirmed(Claim standing, String found, long askedNanos, long askedMillis) {
    return switch (found) {
      case "stands" -> {
        if (isReady() || askedNanos - standing.usableNanos() >= 0) {
          hold(standing.number(), askedNanos, askedMillis);
        }
        yield false;
      }
      case "entered" -> {
        if (isReady()) {
          LOG.atInfo().log("Redis did not know of node number {} any more", standing.number());
          hold(standing.number(), askedNanos, askedMillis);
        } else {
          claim = claimed(standing.number(), standing.mark(), false);
        }
        yield false;
      }
      default -> {
        LOG.atWarn().log("node number {} is {}; taking another", standing.number(), found);
        right = null;
        claim = null;
        yield true;
      }
    };
  }

  /** Extends the right, or begins one where it has ended. */
  private void hold(int number, long askedNanos, long askedMillis) {
    Held now = right;
    Held extended = now != null && now.isHeld() ? now : new Held(number);
    extended.untilNanos = askedNanos + timing.validity().toNanos();
    extended.untilMillis = askedMillis + timing.validity().toMillis();
    if (!extended.equals(now)) {
      LOG.atInfo().log("this process makes ids under node number {}", number);
      right = extended;
    }
    granted.signalAll();
  }
}
