package io.kodama.core.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

/** What every roster keeps. */
public abstract class WorkerRosterContractTest {

  /** The same at each call within one test. */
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
