package io.kodama.client;

import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the application's listener. Exceptions are reported to the listener and do not stop the
 * client.
 */
final class ListenerDispatcher {

  private static final Logger LOG = LoggerFactory.getLogger(ListenerDispatcher.class);

  private final KodamaListener listener;

  ListenerDispatcher(KodamaListener listener) {
    this.listener = listener;
  }

  void dispatch(Consumer<KodamaListener> callback) {
    try {
      callback.accept(listener);
    } catch (RuntimeException e) {
      reportError(e);
    }
  }

  /** Runs application code, such as a store, and reports any exception to the listener. */
  void runSafely(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      reportError(e);
    }
  }

  void reportError(Throwable error) {
    try {
      listener.onError(error);
    } catch (RuntimeException e) {
      e.addSuppressed(error);
      LOG.atError().setCause(e).log("The listener threw an exception while handling an error");
    }
  }
}
