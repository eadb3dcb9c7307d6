package io.kodama.core.store.postgres;

import static java.util.Objects.requireNonNull;

import io.kodama.core.store.MemoryRemoteMessageStore;
import org.junit.jupiter.api.BeforeAll;

/** Runs the message store contract with an external message store. */
class MessageStoreWithRemoteIT extends PostgresMessageStoreIT {

  @BeforeAll
  static void useRemoteStore() {
    store.close();
    store = StoreFixture.withRemote(new MemoryRemoteMessageStore());
  }

  @Override
  protected boolean sweep() {
    RemoteTier remote = requireNonNull(store.database.remote());
    return new RemoteStoreCleanup(store.database, remote).step();
  }
}
