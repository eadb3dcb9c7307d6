package io.kodama.app.cli;

import io.kodama.app.Server;
import java.time.Duration;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shutdown hook for SIGTERM and SIGINT. Closes the server gracefully and exits with 0, because
 * the stop was requested. Exits with 1 if closing hangs past a timeout.
 */
final class Shutdown implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);

  /** The time allowed in addition to draining clients: the sum of the components' timeouts. */
  private static final Duration BESIDES_DRAIN = Duration.ofSeconds(15);

  private final AutoCloseable server;
  private final Duration bound;
  private final IntConsumer exit;

  /**
   * @param exit halts the process with a status
   */
  Shutdown(AutoCloseable server, Duration bound, IntConsumer exit) {
    this.server = server;
    this.bound = bound;
    this.exit = exit;
  }

  /**
   * @param drain how long clients may take to reconnect elsewhere
   */
  static void onSignal(Server server, Duration drain) {
    Shutdown shutdown = new Shutdown(server, drain.plus(BESIDES_DRAIN), Runtime.getRuntime()::halt);
    Runtime.getRuntime().addShutdownHook(new Thread(shutdown, "shutdown"));
  }

  @Override
  public void run() {
    LOG.info("stopping");
    Thread watchdog = Thread.ofPlatform().name("shutdown-watchdog").daemon().start(this::watch);
    int status = 0;
    try {
      server.close();
      LOG.info("stopped");
    } catch (Exception e) {
      LOG.atError().setCause(e).log("the server did not stop cleanly");
      status = 1;
    }
    watchdog.interrupt();
    exit.accept(status);
  }

  private void watch() {
    try {
      Thread.sleep(bound);
    } catch (InterruptedException stopped) {
      return;
    }
    LOG.error("stopping took longer than {}; giving up, which loses nothing that was acked", bound);
    exit.accept(1);
  }
}
