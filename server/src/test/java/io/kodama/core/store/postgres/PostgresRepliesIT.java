package io.kodama.core.store.postgres;

import io.kodama.core.store.ChangeStoreContractTest.Stores;
import io.kodama.core.store.RepliesContractTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgresRepliesIT extends RepliesContractTest {

  private static StoreFixture store;

  @BeforeAll
  static void open() {
    store = new StoreFixture();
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
