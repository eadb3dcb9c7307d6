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
 * The signal HUP, by which Java would end the process. {@code systemctl reload} asks with it that
 * files be read again; only when the terminal in which the server runs was closed is it an end.
 */
final class HangUp {

  private static final Logger LOG = LoggerFactory.getLogger(HangUp.class);

  private final boolean inTerminal = hasTerminal();
  private volatile Runnable reload = () -> LOG.info("nothing to read again: the server starts");

  private HangUp() {}

  /** From here on the signal does not end the process. */
  static HangUp caught() {
    HangUp hangUp = new HangUp();
    hangUp.install();
    return hangUp;
  }

  /** What is to be done from here on. */
  void then(Runnable reload) {
    this.reload = reload;
  }

  /** Without naming the class, since the compiler warns of it in a way that nothing silences. */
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
      LOG.atWarn().setCause(e).log("the signal HUP ends the server here");
    }
  }

  @SuppressWarnings("UnusedMethod") // called by its handle
  private void received() {
    if (inTerminal && !hasTerminal()) {
      System.exit(0);
    }
    reload.run();
  }

  /** A process whose terminal was closed cannot open it any more. */
  private static boolean hasTerminal() {
    try (FileInputStream terminal = new FileInputStream("/dev/tty")) {
      return terminal.getFD().valid();
    } catch (IOException e) {
      return false;
    }
  }
}
