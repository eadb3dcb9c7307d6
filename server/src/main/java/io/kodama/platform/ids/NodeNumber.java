package io.kodama.platform.ids;

/** Provides the node number that a process uses in its ids. */
public interface NodeNumber extends AutoCloseable {

  /** The highest node number. It occupies ten bits of an id. */
  int MAX = 1023;

  /**
   * A lease on a node number. An id is unique if its timestamp was read while the lease was held:
   * that number and timestamp belong to this process alone, however long it pauses afterwards.
   */
  interface Lease {

    int number();

    /** Returns true if the lease is currently held. An expired lease is never held again. */
    boolean isHeld();
  }

  /**
   * Returns the current lease. Blocks for up to a few seconds if there is none. Thread-safe.
   *
   * @throws IllegalStateException if no lease was acquired in time
   */
  Lease current();

  boolean isReady();

  /** Releases the number. Idempotent. */
  @Override
  void close();

  /** Returns a fixed number, for single-process deployments. */
  static NodeNumber fixed(int number) {
    Lease permanent =
        new Lease() {
          @Override
          public int number() {
            return number;
          }

          @Override
          public boolean isHeld() {
            return true;
          }
        };
    return new NodeNumber() {
      @Override
      public Lease current() {
        return permanent;
      }

      @Override
      public boolean isReady() {
        return true;
      }

      @Override
      public void close() {}
    };
  }
}
