package io.kodama.core.store.postgres;

import io.kodama.core.store.ChangeStoreContractTest.Stores;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.RepliesContractTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the replies contract with an external message store. */
class RepliesWithRemoteIT extends RepliesContractTest {

  private static StoreFixture store;

  @BeforeAll
  static void open() {
    store = StoreFixture.withRemote(new MemoryRemoteMessageStore());
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @Override
  protected Stores stores() {
    return store;
  }
}
