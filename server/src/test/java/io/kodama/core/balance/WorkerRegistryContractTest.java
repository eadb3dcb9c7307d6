package io.kodama.core.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

/** Contract for every worker registry. */
public abstract class WorkerRegistryContractTest {

  /** Returns the same instance on every call within a test. */
  protected abstract WorkerRegistry roster();

  @Test
  void shouldListThisWorkerAsLive() {
    roster().join();

    await()
        .untilAsserted(
            () ->
                assertThat(roster().liveWorkers())
                    .hasValueSatisfying(live -> assertThat(live).contains(roster().workerId())));
    await().until(roster()::isReady);
  }

  @Test
  void shouldListEachWorkerOnce() {
    roster().join();

    await().until(() -> roster().liveWorkers().isPresent());
    assertThat(roster().liveWorkers().orElseThrow()).doesNotHaveDuplicates();
  }

  @Test
  void shouldCloseIdempotentlyWithoutJoining() {
    roster().close();
    roster().close();

    assertThat(roster().workerId()).isNotBlank();
  }
}
