package io.kodama.feature.notifications.push.http;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A token that is good for a while: made when it is needed, by one thread, and used by all until it
 * is time for another.
 *
 * @param <E> why none can be made
 */
public final class Renewed<E extends Exception> {

  /**
   * @param until when to make another
   * @param notBefore until then it is used, whatever the service says of it: some do not bear that
   *     tokens change often
   */
  public record Token(String value, Instant until, Instant notBefore) {

    /** One that may be replaced at any time. */
    public Token(String value, Instant until) {
      this(value, until, Instant.MIN);
    }
  }

  /** Makes one; may block. */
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

  /** The service does not take this one any more: it is replaced as soon as it may be. */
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
