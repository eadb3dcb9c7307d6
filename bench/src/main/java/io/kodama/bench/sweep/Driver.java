package io.kodama.bench.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;

/** Performs and times the steps of one interface. Call from one thread. */
interface Driver extends AutoCloseable {

  ObjectMapper JSON = new ObjectMapper();
  Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * @param body the response, from which a step captures variables
   */
  record Reply(long nanos, JsonNode body) {}

  /**
   * Performs a step whose placeholders are replaced.
   *
   * @param token the caller's credential; empty for an anonymous caller
   * @throws IOException if the call fails, or does not return what the step expects
   */
  Reply call(String token, Step step) throws IOException, InterruptedException;

  /** Releases what the steps of a script have opened. */
  default void endScript() {}

  @Override
  default void close() {}
}
