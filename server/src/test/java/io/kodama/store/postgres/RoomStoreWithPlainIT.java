package io.kodama.store.postgres;

import io.kodama.store.MemoryPlainMessageStore;
import org.junit.jupiter.api.BeforeAll;

/** What holds of rooms holds where plain messages lie in a store of their own. */
class RoomStoreWithPlainIT extends PostgresRoomStoreIT {

  @BeforeAll
  static void keepPlainMessagesElsewhere() {
    store.close();
    store = StoreFixture.withPlain(new MemoryPlainMessageStore());
  }
}
