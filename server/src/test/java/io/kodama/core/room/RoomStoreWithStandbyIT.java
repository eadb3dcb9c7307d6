package io.kodama.core.room;

import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.platform.db.TestStandbys;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** What holds of rooms holds where standbys list them. */
@Tag("system")
@Requires(Program.POSTGRESQL)
class RoomStoreWithStandbyIT extends PostgresRoomStoreIT {

  @BeforeAll
  static void readFromStandbys() {
    store.close();
    store = new StoreFixture(TestStandbys.database(new Metrics()));
  }
}
