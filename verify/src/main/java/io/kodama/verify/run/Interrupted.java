package io.kodama.verify.run;

/** What is cleaned up when somebody interrupts the run, so that no process and no mount is left. */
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

  /** It ended by itself, and all is stopped: until then somebody may still interrupt it. */
  void forget() {
    Runtime.getRuntime().removeShutdownHook(hook);
  }
}
