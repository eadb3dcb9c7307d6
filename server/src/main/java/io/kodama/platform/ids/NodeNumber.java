package io.kodama.platform.ids;

/** Where a process has the node number of its ids from. */
public interface NodeNumber extends AutoCloseable {

  /** Highest node number; ten bits of an id. */
  int MAX = 1023;

  /**
   * The right to make ids under a number, for as long as it is held. An id is unique when its time
   * was read while the right was held: whatever pause comes after that, its number and time belong
   * to this process alone.
   */
  interface Right {

    int number();

    /** Whether it is held at this moment; one that is not will never be again. */
    boolean isHeld();
  }

  /**
   * The right that is held at this moment. Any thread; does not block while there is one, and waits
   * for one, within a bound of seconds, otherwise.
   *
   * @throws IllegalStateException when there was none within the bound
   */
  Right current();

  boolean isReady();

  /** Gives the number up. Idempotent. */
  @Override
  void close();

  /** The number of the only process there is. */
  static NodeNumber fixed(int number) {
    Right always =
        new Right() {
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
      public Right current() {
        return always;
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
