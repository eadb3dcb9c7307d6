package io.kodama.store.postgres;

import io.kodama.store.AnswersContractTest;
import io.kodama.store.ChangeStoreContractTest.Stores;
import io.kodama.store.MemoryRemoteMessageStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** What holds of answers holds where there is a remote store. */
class AnswersWithRemoteIT extends AnswersContractTest {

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
