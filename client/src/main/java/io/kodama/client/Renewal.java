package io.kodama.client;

import io.kodama.client.TokenSupplier.Need;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the token of one connection before it expires, by sending a new {@code hello} until the
 * server accepts it. Runs on a dedicated virtual thread.
 *
 * <p>If renewal fails, the server closes with 4401 and the next connection starts with a fresh
 * token.
 */
final class Renewal implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Renewal.class);
  private static final Backoff RETRY = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
  private static final Duration SHORTEST = Duration.ofMillis(500);

  /** A token is renewed at a random fraction of its lifetime between these bounds. */
  private static final double FROM = 0.7;

  private static final double TO = 0.9;

  private final Tokens tokens;
  private final Outbound outbound;
  private final Settings settings;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final Semaphore welcomed = new Semaphore(0);
  private AccessToken token;

  Renewal(
      AccessToken first, Tokens tokens, Outbound outbound, Settings settings, InstantSource clock) {
    this.token = first;
    this.tokens = tokens;
    this.outbound = outbound;
    this.settings = settings;
    this.clock = clock;
    this.random = settings.random();
  }

  /** Called when the server has accepted the new {@code hello}. */
  void welcomed() {
    welcomed.release();
  }

  @Override
  public void run() {
    try {
      while (token.expiresAt() != null) {
        Thread.sleep(wait(token.expiresAt()));
        token = fresh();
        welcomed.drainPermits();
        do {
          outbound.renew(settings.hello(token));
        } while (!welcomed.tryAcquire(
            settings.time().realTime(settings.network().answerTimeout()).toNanos(),
            TimeUnit.NANOSECONDS));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the connection has closed
    } catch (UnauthenticatedException e) {
      LOG.warn("there is no further token; the connection ends with the one it has");
    }
  }

  private Duration wait(Instant expiresAt) {
    double part = FROM + (TO - FROM) * random.nextDouble();
    long millis = (long) (Duration.between(clock.instant(), expiresAt).toMillis() * part);
    return Duration.ofMillis(Math.max(SHORTEST.toMillis(), millis));
  }

  private AccessToken fresh() throws InterruptedException {
    for (int failures = 0; ; failures++) {
      try {
        return tokens.token(Need.FRESH);
      } catch (InterruptedException | UnauthenticatedException e) {
        throw e;
      } catch (Exception e) {
        LOG.atWarn().log("the token could not be renewed yet: {}", e.toString());
      }
      Thread.sleep(RETRY.wait(failures, random));
    }
  }
}
