package io.kodama.bench.scenario;

import java.util.List;
import java.util.OptionalInt;

/**
 * What was asked for; absent values are the scenario's own choice.
 *
 * @param rates messages a second, ascending; empty for the scenario's own
 * @param warmUp seconds of load before anything is measured
 * @param contentChars length of each message, ASCII
 * @param threads event loops of the generator
 * @param processes how many share the connections, where a scenario can share them
 * @param oneRoom whether one room has all of a long past
 */
public record Options(
    OptionalInt users,
    List<Integer> rates,
    OptionalInt seconds,
    OptionalInt warmUp,
    OptionalInt messages,
    int contentChars,
    int threads,
    OptionalInt processes,
    boolean oneRoom) {
  public Options {
    rates = List.copyOf(rates);
  }
}
