package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.ws.Target;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * How a client is set up; the builder says what each is.
 *
 * @param changes whether the application wants to hear what becomes of messages
 * @param random for jitter and masks; thread-safe
 */
record Settings(
    Network network,
    String deviceId,
    boolean changes,
    TokenSupplier tokens,
    Start start,
    Backoff backoff,
    Bounds bounds,
    RandomGenerator random,
    TimeSource time) {

  /** What a connection begins with. */
  Saying hello(AccessToken token) {
    ClientFrame.Hello hello = new ClientFrame.Hello(token.value(), deviceId, true);
    return changes ? codec -> codec.encodeWithChanges(hello) : Saying.of(hello);
  }

  /**
   * @param targets the servers, in the order tried
   * @param answerTimeout how long the server may take over one answer, the welcome too, and the
   *     supplier over a token
   */
  record Network(List<Target> targets, Duration answerTimeout) {

    Network {
      targets = List.copyOf(targets);
      if (targets.isEmpty()) {
        throw new IllegalArgumentException("no server is given");
      }
    }
  }

  /**
   * @param maxPending messages in the outbox
   * @param maxInFlight messages sent and not acked, in all rooms
   * @param maxInFlightPerRoom the same in one room
   * @param maxAhead live messages kept while what is before them is asked for
   */
  record Bounds(int maxPending, int maxInFlight, int maxInFlightPerRoom, int maxAhead) {

    static final Bounds DEFAULT = new Bounds(1_000, 64, 1, 1_024);

    Bounds {
      if (Math.min(Math.min(maxPending, maxInFlight), Math.min(maxInFlightPerRoom, maxAhead)) < 1) {
        throw new IllegalArgumentException("a bound is below 1");
      }
    }
  }
}
