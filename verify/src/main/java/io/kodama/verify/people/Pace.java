package io.kodama.verify.people;

/** The intensity of the workloads that have no configurable rate. */
public enum Pace {
  FULL(1),

  /**
   * An eighth of the requests, without floods of live events or slow consumers, for runs that
   * measure the server's pauses on a small machine.
   */
  LIGHT(8);

  final int thinkTimeFactor;

  Pace(int thinkTimeFactor) {
    this.thinkTimeFactor = thinkTimeFactor;
  }
}
