package io.kodama.store.postgres;

import io.kodama.store.MemoryRemoteMessageStore;
import org.junit.jupiter.api.BeforeAll;

/** What holds of rooms holds where plain messages lie in a store of their own. */
class RoomStoreWithRemoteIT extends PostgresRoomStoreIT {

  @BeforeAll
  static void keepMessagesElsewhere() {
    store.close();
    store = StoreFixture.withRemote(new MemoryRemoteMessageStore());
  }
}
