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
public final class CachedToken<E extends Exception> {

  /**
   * @param renewAt when to renew it
   * @param notBefore the earliest time to replace it, even if the service rejects it, because some
   *     services limit how often tokens may change
   */
  public record Token(String value, Instant renewAt, Instant notBefore) {

    /** Creates a token that may be replaced at any time. */
    public Token(String value, Instant renewAt) {
      this(value, renewAt, Instant.MIN);
    }
  }

  /** Creates a token. May block. */
  @FunctionalInterface
  public interface Factory<E extends Exception> {
    Token create() throws E, InterruptedException;
  }

  private final InstantSource clock;
  private final Factory<E> factory;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile Token token = new Token("", Instant.MIN);

  public CachedToken(InstantSource clock, Factory<E> factory) {
    this.clock = clock;
    this.factory = factory;
  }

  public String get() throws E, InterruptedException {
    Token current = token;
    if (clock.instant().isBefore(current.renewAt())) {
      return current.value();
    }
    lock.lockInterruptibly();
    try {
      if (!clock.instant().isBefore(token.renewAt())) {
        token = factory.create();
      }
      return token.value();
    } finally {
      lock.unlock();
    }
  }

  /** Marks a token as rejected by the service. It is replaced at the earliest allowed time. */
  public void invalidate(String value) {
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
