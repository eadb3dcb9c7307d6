package io.kodama.app.cli;

import io.kodama.app.Server;
import java.time.Duration;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of the process on SIGTERM or SIGINT: the server is closed in order and the process exits
 * with 0, since it did what it was asked. Should that hang, the process exits with 1 after a bound.
 */
final class Shutdown implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);

  /** What closing takes besides sending clients elsewhere: the sum of the parts' own bounds. */
  private static final Duration BESIDES_DRAIN = Duration.ofSeconds(15);

  private final AutoCloseable server;
  private final Duration bound;
  private final IntConsumer exit;

  /**
   * @param exit ends the process at once with a status
   */
  Shutdown(AutoCloseable server, Duration bound, IntConsumer exit) {
    this.server = server;
    this.bound = bound;
    this.exit = exit;
  }

  /**
   * @param drain how long clients may take to go elsewhere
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
