package io.kodama.app.cli;

import java.time.Duration;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shutdown hook for SIGTERM and SIGINT. Closes the server gracefully and exits with 0, because
 * the stop was requested. Exits with 1 if closing hangs past a timeout.
 *
 * @param exit halts the process with a status
 */
record ShutdownHook(AutoCloseable server, Duration timeout, IntConsumer exit) implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(ShutdownHook.class);

  /** The time allowed in addition to draining clients: the sum of the components' timeouts. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(15);

  /**
   * @param drain how long clients may take to reconnect elsewhere
   * @return the registered hook
   */
  static Thread install(AutoCloseable server, Duration drain) {
    ShutdownHook shutdown =
        new ShutdownHook(server, drain.plus(CLOSE_TIMEOUT), Runtime.getRuntime()::halt);
    Thread hook = new Thread(shutdown, "shutdown");
    Runtime.getRuntime().addShutdownHook(hook);
    return hook;
  }

  @Override
  public void run() {
    LOG.info("Stopping");
    Thread watchdog =
        Thread.ofPlatform().name("shutdown-watchdog").daemon().start(this::haltOnTimeout);
    int status = 0;
    try {
      server.close();
      LOG.info("Stopped");
    } catch (Exception e) {
      LOG.atError().setCause(e).log("The server did not stop cleanly");
      status = 1;
    }
    watchdog.interrupt();
    exit.accept(status);
  }

  private void haltOnTimeout() {
    try {
      Thread.sleep(timeout);
    } catch (InterruptedException stopped) {
      return;
    }
    LOG.error(
        "Shutdown took longer than {}; exiting now. No acknowledged messages are lost", timeout);
    exit.accept(1);
  }
}
