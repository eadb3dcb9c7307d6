package io.kodama.core.store.postgres;

import io.kodama.core.store.AnswersContractTest;
import io.kodama.core.store.ChangeStoreContractTest.Stores;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgresAnswersIT extends AnswersContractTest {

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
