package io.kodama.core.store.postgres;

import io.kodama.core.store.ChangeStoreContractTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

class PostgresChangeStoreIT extends ChangeStoreContractTest {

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

  @Nested
  class Extras extends MessageExtrasContractTest {
    @Override
    protected StoreFixture stores() {
      return store;
    }
  }

  @Nested
  class LargeMessages extends LargeMessagesContractTest {
    @Override
    protected StoreFixture stores() {
      return store;
    }
  }
}
