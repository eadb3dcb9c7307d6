package io.kodama.bench.scenario;

/** Thrown when a run cannot continue. The message is one sentence for the user. */
public final class ScenarioException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public ScenarioException(String message) {
    super(message);
  }
}
