package io.kodama.core.delivery;

import static org.awaitility.Awaitility.await;

import org.awaitility.core.ConditionFactory;

/** Polls for a condition that must become true. */
public final class Polling {

  private Polling() {}

  /** Uses the default poll interval and timeout of the test suite. */
  public static ConditionFactory eventually() {
    return await();
  }
}
