package io.kodama.core.intake;

import io.kodama.model.MessageKey;

/** Decides whether accepted messages are being stored fast enough to accept more. */
public interface Congestion {

  /**
   * Returns true if a message may be appended to the log now. Called on the thread that calls
   * {@link Intake#take}.
   */
  boolean admits(MessageKey message);
}
