package io.kodama.core.intake;

import io.kodama.model.MessageKey;

/** Decides whether accepted messages are being stored fast enough to accept more. */
public interface AdmissionControl {

  /**
   * Returns true if a message may be appended to the log now. Called on the thread that calls
   * {@link Intake#submit}.
   */
  boolean admits(MessageKey message);
}
