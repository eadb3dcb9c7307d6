package io.kodama.verify.run;

/**
 * A shutdown hook that cleans up when the run is interrupted, so that no process or mount is left
 * behind.
 */
final class Interrupted {

  private final Thread hook;

  private Interrupted(Thread hook) {
    this.hook = hook;
  }

  static Interrupted then(Runnable cleaning) {
    Thread hook = new Thread(cleaning, "stop the servers");
    Runtime.getRuntime().addShutdownHook(hook);
    return new Interrupted(hook);
  }

  /**
   * Removes the hook. Call only after everything has stopped, because the run can be interrupted
   * until then.
   */
  void forget() {
    Runtime.getRuntime().removeShutdownHook(hook);
  }
}
