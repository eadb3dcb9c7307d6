package io.kodama.client;

import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the application's listener. Exceptions are reported to the listener and do not stop the
 * client.
 */
final class Audience {

  private static final Logger LOG = LoggerFactory.getLogger(Audience.class);

  private final KodamaListener listener;

  Audience(KodamaListener listener) {
    this.listener = listener;
  }

  void tell(Consumer<KodamaListener> what) {
    try {
      what.accept(listener);
    } catch (RuntimeException e) {
      failed(e);
    }
  }

  /** Runs application code, such as a store, and reports any exception to the listener. */
  void attempt(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      failed(e);
    }
  }

  void failed(Throwable error) {
    try {
      listener.onError(error);
    } catch (RuntimeException e) {
      e.addSuppressed(error);
      LOG.atError().setCause(e).log("the listener failed to hear of an error");
    }
  }
}
