package io.kodama.platform.capacity;

import java.util.function.Supplier;

/** The client for which the current thread works. Code far from the request finds it here. */
public abstract class Requester {

  private static final ScopedValue<Requester> CURRENT = ScopedValue.newInstance();

  private static final Requester SERVER =
      new Requester() {
        @Override
        public Object owner() {
          return this;
        }

        @Override
        public Cancellation cancellation() {
          return new Cancellation();
        }
      };

  /** Returns the requester of the enclosing {@link #call}, or else the server itself. */
  public static Requester current() {
    return CURRENT.orElse(SERVER);
  }

  /** Returns the key under which a {@link FairShare} counts the work. */
  public abstract Object owner();

  /** Returns a cancellation that ends when the client leaves. */
  public abstract Cancellation cancellation();

  /** Runs work on this thread, with this as its {@link #current} requester. */
  public final <T> T call(Supplier<T> work) {
    return ScopedValue.where(CURRENT, this).call(work::get);
  }
}
