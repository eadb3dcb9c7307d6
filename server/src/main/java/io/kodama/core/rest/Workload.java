package io.kodama.core.rest;

import io.kodama.platform.capacity.FairShare;
import java.time.Duration;

/** Selects the capacity that the requests of an {@link Endpoint} use. */
public sealed interface Workload {

  /** The workloads that {@link RequestPools} serves. */
  enum Pooled implements Workload {
    /** The pool follows from the endpoint's method and permission. */
    ORDINARY,
    /** Sends a message. */
    SENDING,
    /** Converts an image in the body. */
    IMAGE_UPLOAD
  }

  /**
   * Work with a share of its own.
   *
   * @param deadline how long the handler may run before it is cancelled
   */
  record Expensive(FairShare share, Duration deadline) implements Workload {}
}
