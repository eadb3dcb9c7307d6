package io.kodama.core.intake;

import io.kodama.model.MessageKey;

/** Whether what is accepted is stored soon enough for more to be accepted. */
public interface Congestion {

  /** Whether a message may go into the log now. On the thread that calls {@link Intake#take}. */
  boolean admits(MessageKey message);
}
