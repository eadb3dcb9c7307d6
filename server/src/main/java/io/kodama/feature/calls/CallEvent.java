package io.kodama.feature.calls;

/** The events that the metrics count. */
enum CallEvent {
  STARTED,
  COMPLETED,
  MISSED,
  FULL,
  TIMED_OUT
}
