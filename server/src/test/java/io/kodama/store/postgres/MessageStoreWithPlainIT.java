package io.kodama.store.postgres;

import static java.util.Objects.requireNonNull;

import io.kodama.store.MemoryPlainMessageStore;
import org.junit.jupiter.api.BeforeAll;

/** What holds of messages holds where plain ones lie in a store of their own. */
class MessageStoreWithPlainIT extends PostgresMessageStoreIT {

  @BeforeAll
  static void keepPlainMessagesElsewhere() {
    store.close();
    store = StoreFixture.withPlain(new MemoryPlainMessageStore());
  }

  @Override
  protected boolean sweep() {
    Plain plain = requireNonNull(store.database.plain());
    return new PlainSweep(store.database, plain).step();
  }
}
