package io.kodama.core.store.postgres;

import static org.awaitility.Awaitility.await;

import io.kodama.CurrentCluster;
import io.kodama.platform.db.TestStandbys;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** Runs the message store contract with reads from standbys. */
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.STANDBYS)
@Requires(Program.POSTGRESQL)
class MessageStoreWithStandbyIT extends PostgresMessageStoreIT {

  @BeforeAll
  static void readFromStandbys() {
    store.close();
    store = new StoreFixture(TestStandbys.database(new Metrics()));
  }

  /** Retries, because a standby lags briefly. Read permission is checked on the primary. */
  @Override
  protected void eventually(ThrowingRunnable assertion) {
    await().untilAsserted(assertion);
  }
}
