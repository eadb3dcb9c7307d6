package io.kodama.core.room;

import io.kodama.CurrentCluster;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.platform.db.TestStandbys;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** Runs the room store tests with reads from standbys. */
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.STANDBYS)
@Requires(Program.POSTGRESQL)
class RoomStoreWithStandbyIT extends PostgresRoomStoreIT {

  @BeforeAll
  static void readFromStandbys() {
    store.close();
    store = new StoreFixture(TestStandbys.database(new Metrics()));
  }
}
