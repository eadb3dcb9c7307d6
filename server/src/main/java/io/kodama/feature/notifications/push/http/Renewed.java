package io.kodama.feature.notifications.push.http;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Caches an expiring token. One thread creates it on demand, and all threads share it until it is
 * due for renewal.
 *
 * @param <E> the exception thrown if no token can be created
 */
public final class Renewed<E extends Exception> {

  /**
   * @param until when to renew it
   * @param notBefore the earliest time to replace it, even if the service rejects it, because some
   *     services limit how often tokens may change
   */
  public record Token(String value, Instant until, Instant notBefore) {

    /** Creates a token that may be replaced at any time. */
    public Token(String value, Instant until) {
      this(value, until, Instant.MIN);
    }
  }

  /** Creates a token. May block. */
  @FunctionalInterface
  public interface Maker<E extends Exception> {
    Token make() throws E, InterruptedException;
  }

  private final InstantSource clock;
  private final Maker<E> maker;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile Token token = new Token("", Instant.MIN);

  public Renewed(InstantSource clock, Maker<E> maker) {
    this.clock = clock;
    this.maker = maker;
  }

  public String get() throws E, InterruptedException {
    Token current = token;
    if (clock.instant().isBefore(current.until())) {
      return current.value();
    }
    lock.lockInterruptibly();
    try {
      if (!clock.instant().isBefore(token.until())) {
        token = maker.make();
      }
      return token.value();
    } finally {
      lock.unlock();
    }
  }

  /** Marks a token as rejected by the service. It is replaced at the earliest allowed time. */
  public void refused(String value) {
    lock.lock();
    try {
      if (token.value().equals(value)) {
        token = new Token(value, token.notBefore(), token.notBefore());
      }
    } finally {
      lock.unlock();
    }
  }
}
