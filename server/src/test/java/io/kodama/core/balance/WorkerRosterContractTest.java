package io.kodama.core.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

/** Contract for every worker registry. */
public abstract class WorkerRosterContractTest {

  /** Returns the same instance on every call within a test. */
  protected abstract WorkerRoster roster();

  @Test
  void shouldNameThisWorkerAmongTheLiving() {
    roster().join();

    await()
        .untilAsserted(
            () ->
                assertThat(roster().live())
                    .hasValueSatisfying(live -> assertThat(live).contains(roster().workerId())));
    await().until(roster()::isReady);
  }

  @Test
  void shouldNameEachWorkerOnce() {
    roster().join();

    await().until(() -> roster().live().isPresent());
    assertThat(roster().live().orElseThrow()).doesNotHaveDuplicates();
  }

  @Test
  void shouldCloseAgainAndWithoutHavingJoined() {
    roster().close();
    roster().close();

    assertThat(roster().workerId()).isNotBlank();
  }
}
