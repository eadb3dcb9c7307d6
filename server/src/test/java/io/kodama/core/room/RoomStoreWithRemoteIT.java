package io.kodama.core.room;

import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.postgres.StoreFixture;
import org.junit.jupiter.api.BeforeAll;

/** Runs the room store tests with an external message store. */
class RoomStoreWithRemoteIT extends PostgresRoomStoreIT {

  @BeforeAll
  static void useRemoteStore() {
    store.close();
    store = StoreFixture.withRemote(new MemoryRemoteMessageStore());
  }
}
