package io.kodama.verify.workload;

/** The intensity of the workloads that have no configurable rate. */
public enum Intensity {
  FULL(1),

  /**
   * An eighth of the requests, without floods of live events or slow consumers, for runs that
   * measure the server's pauses on a small machine.
   */
  LIGHT(8);

  final int thinkTimeFactor;

  Intensity(int thinkTimeFactor) {
    this.thinkTimeFactor = thinkTimeFactor;
  }
}
