package io.kodama.bench.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.bench.scenario.ProgressReporter;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs scripts, one step at a time. */
final class ScriptRunner {

  private static final int SAMPLES_PER_WARM_UP = 7;

  /** A script that has used this time stops, once it has {@link #MIN_SAMPLES}. */
  private static final Duration TIME_PER_SCRIPT = Duration.ofSeconds(4);

  private static final int MIN_SAMPLES = 2;
  private static final int MAX_REASON_LENGTH = 400;

  private final Map<Interface, Driver> drivers;
  private final Function<String, Map<String, String>> targets;
  private final Supplier<String> trigger;
  private final Map<String, String> shared;
  private final Map<String, String> tokensByUserId = new HashMap<>();

  /**
   * @param shared the variables of all scripts, including the API key {@code key}
   * @param trigger returns the value of {@code {trigger}}
   */
  ScriptRunner(
      Map<Interface, Driver> drivers,
      Function<String, Map<String, String>> targets,
      Supplier<String> trigger,
      Map<String, String> shared) {
    this.drivers = drivers;
    this.targets = targets;
    this.trigger = trigger;
    this.shared = new HashMap<>(shared);
  }

  /** Runs a table once, and shares the variables that it captures with all later scripts. */
  void setUp(String table) throws IOException, InterruptedException {
    for (Script script : Script.read(table)) {
      Variables variables = new Variables(shared, targets);
      for (Step step : script.steps()) {
        perform(step, variables);
        step.captures().keySet().forEach(name -> shared.put(name, variables.values().get(name)));
      }
    }
  }

  /**
   * Each round runs every script once, so that a disturbance affects few samples of a step, and
   * other requests come between two of its samples.
   */
  void measure(List<Script> scripts, int samples, Timings timings, ProgressReporter progress)
      throws InterruptedException {
    long[] spent = new long[scripts.size()];
    for (int round = -Math.ceilDiv(samples - 1, SAMPLES_PER_WARM_UP); round < samples; round++) {
      progress.report(round < 0 ? "warming up" : "round %d of %d".formatted(round + 1, samples));
      for (int i = 0; i < scripts.size(); i++) {
        boolean isRequired = round >= 0 && round < MIN_SAMPLES;
        if (isRequired || spent[i] < TIME_PER_SCRIPT.toNanos() / (round < 0 ? 4 : 1)) {
          long start = System.nanoTime();
          run(scripts.get(i), timings, round >= 0);
          spent[i] += System.nanoTime() - start;
        }
      }
      if (round == -1) {
        spent = new long[scripts.size()];
      }
    }
  }

  private void run(Script script, Timings timings, boolean isTimed) throws InterruptedException {
    Variables variables = new Variables(shared, targets);
    for (Step step : script.steps()) {
      try {
        long nanos = perform(step, variables);
        if (isTimed) {
          timings.add(script, step, nanos);
        }
      } catch (IOException | RuntimeException e) {
        String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
        timings.fail(step, reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)));
        break;
      }
    }
    drivers.values().forEach(Driver::endScript);
  }

  private long perform(Step template, Variables variables)
      throws IOException, InterruptedException {
    variables.values().put("trigger", trigger.get());
    Step step = template.expand(variables::expand);
    Driver.Reply reply = call(token(step.caller(), variables), step);
    for (Map.Entry<String, String> capture : step.captures().entrySet()) {
      JsonNode value = reply.body().at(capture.getValue());
      if (!value.isValueNode()) {
        throw new IOException("No " + capture.getValue() + " in " + reply.body());
      }
      boolean isUrl = capture.getValue().matches(".*(url|location)");
      variables
          .values()
          .put(capture.getKey(), isUrl ? value.asText().replaceAll(".*/", "") : value.asText());
    }
    return reply.nanos();
  }

  private Driver.Reply call(String token, Step step) throws IOException, InterruptedException {
    return Objects.requireNonNull(drivers.get(step.through())).call(token, step);
  }

  /** A caller is {@code anonymous}, a user's ID, or the name of a variable that has a token. */
  private String token(String caller, Variables variables)
      throws IOException, InterruptedException {
    if (caller.equals("anonymous")) {
      return "";
    }
    if (!Character.isDigit(caller.charAt(0))) {
      return variables.expand("{" + caller + "}");
    }
    String token = tokensByUserId.get(caller);
    if (token == null) {
      Step issue = Step.parse("key POST /admin/tokens {\"user_ids\":[\"" + caller + "\"]}");
      token = call(token("key", variables), issue).body().at("/tokens/0/access_token").asText();
      tokensByUserId.put(caller, token);
    }
    return token;
  }
}
