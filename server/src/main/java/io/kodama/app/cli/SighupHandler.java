package io.kodama.app.cli;

import static java.lang.invoke.MethodType.methodType;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles SIGHUP, on which the JVM would otherwise exit. {@code systemctl reload} sends it to
 * reload files. The process exits only if the server's terminal was closed.
 */
final class SighupHandler {

  private static final Logger LOG = LoggerFactory.getLogger(SighupHandler.class);

  private final boolean inTerminal = hasTerminal();
  private volatile Runnable reload =
      () -> LOG.info("Nothing to reload: the server is still starting");

  private SighupHandler() {}

  /** Installs the handler. From now on the signal does not end the process. */
  static SighupHandler register() {
    SighupHandler sighup = new SighupHandler();
    sighup.install();
    return sighup;
  }

  /** Sets the action to run on the signal. */
  void onReload(Runnable reload) {
    this.reload = reload;
  }

  /**
   * Uses reflection, because referring to the class causes a compiler warning that cannot be
   * suppressed.
   */
  private void install() {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      MethodHandle received = MethodHandles.lookup().bind(this, "received", methodType(void.class));
      signal
          .getMethod("handle", signal, handler)
          .invoke(
              null,
              signal.getConstructor(String.class).newInstance("HUP"),
              MethodHandleProxies.asInterfaceInstance(
                  handler, MethodHandles.dropArguments(received, 0, signal)));
    } catch (ReflectiveOperationException e) {
      LOG.atWarn()
          .setCause(e)
          .log("Failed to install the SIGHUP handler; SIGHUP will stop the server");
    }
  }

  @SuppressWarnings("UnusedMethod") // called through a method handle
  private void received() {
    if (inTerminal && !hasTerminal()) {
      System.exit(0);
    }
    reload.run();
  }

  /** A process can no longer open its terminal once that was closed. */
  private static boolean hasTerminal() {
    try (FileInputStream terminal = new FileInputStream("/dev/tty")) {
      return terminal.getFD().valid();
    } catch (IOException e) {
      return false;
    }
  }
}
