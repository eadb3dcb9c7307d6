package io.kodama.bench.scenario;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.bench.target.Target;
import java.net.URI;
import java.util.List;
import java.util.OptionalInt;

/**
 * The configuration of a child generator process, sent as the first line of its input.
 *
 * @param firstAddress N of the first source address 127.0.0.N reserved for this process
 */
public record CrowdPlan(
    URI api,
    List<URI> gateways,
    String apiKey,
    int users,
    int contentChars,
    int threads,
    int firstAddress) {

  private static final JsonMapper JSON = new JsonMapper();

  public CrowdPlan {
    gateways = List.copyOf(gateways);
  }

  /** Parses the configuration from a JSON line. */
  public static CrowdPlan parse(String line) throws JsonProcessingException {
    return JSON.readValue(line, CrowdPlan.class);
  }

  String line() {
    try {
      return JSON.writeValueAsString(this);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a plan can always be written", e);
    }
  }

  /** Returns a run for this configuration that reports no progress. */
  public Run run() {
    Options options =
        new Options(
            OptionalInt.of(users),
            List.of(),
            OptionalInt.empty(),
            OptionalInt.empty(),
            OptionalInt.empty(),
            contentChars,
            threads,
            OptionalInt.empty(),
            false);
    return new Run(Target.at(api, gateways, apiKey), options, line -> {}, firstAddress);
  }

  /** Omits the API key. */
  @Override
  public String toString() {
    return users + " users from 127.0.0." + firstAddress + " at " + gateways;
  }
}
