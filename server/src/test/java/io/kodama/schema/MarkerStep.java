package io.kodama.schema;

/**
 * Fills the tables of one feature, with {@link MarkerScenario#word} in every text. The scenario
 * runs each class of a feature's test package whose name ends in {@code MarkerStep}, in
 * alphabetical order.
 */
public interface MarkerStep {
  void run(MarkerScenario scenario) throws Exception;
}
