package io.kodama.verify.check;

import io.kodama.verify.history.Event;

/**
 * Checks one guarantee against the events of a run and the final history. An instance is used by
 * one thread for one run.
 */
interface GuaranteeCheck {

  /** Processes the next event, which {@link SendIndex} has already processed. */
  void accept(Event event, long line);

  /** Returns the result. Called after the last event. */
  Verdict verdict();
}
