package io.kodama.verify.run;

/**
 * A shutdown hook that cleans up when the run is interrupted, so that no process or mount is left
 * behind.
 */
final class CleanupHook {

  private final Thread hook;

  private CleanupHook(Thread hook) {
    this.hook = hook;
  }

  static CleanupHook register(Runnable cleanup) {
    Thread hook = new Thread(cleanup, "stop the servers");
    Runtime.getRuntime().addShutdownHook(hook);
    return new CleanupHook(hook);
  }

  /**
   * Removes the hook. Call only after everything has stopped, because the run can be interrupted
   * until then.
   */
  void unregister() {
    Runtime.getRuntime().removeShutdownHook(hook);
  }
}
