package io.kodama.bench.peer;

import java.io.IOException;

/** One row's workload, prepared for one server. */
@FunctionalInterface
interface Probe extends AutoCloseable {

  /** Prepares a repeat. It is called for all servers before the first one is measured. */
  default void beginRepeat() throws IOException {}

  /** Measures once, and returns a value in the row's unit. */
  double measure() throws IOException;

  @Override
  default void close() {}
}
