package io.kodama.core.delivery;

import static org.awaitility.Awaitility.await;

import org.awaitility.core.ConditionFactory;

/** Polls for a condition that must become true. */
public final class Soon {

  private Soon() {}

  /** Uses the default poll interval and timeout of the test suite. */
  public static ConditionFactory soon() {
    return await();
  }
}
