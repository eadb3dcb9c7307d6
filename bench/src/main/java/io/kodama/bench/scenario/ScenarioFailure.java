package io.kodama.bench.scenario;

/** Thrown when a run cannot continue. The message is one sentence for the user. */
public final class ScenarioFailure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public ScenarioFailure(String message) {
    super(message);
  }
}
