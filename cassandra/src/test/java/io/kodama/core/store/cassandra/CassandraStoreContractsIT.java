package io.kodama.core.store.cassandra;

import io.kodama.core.store.ChangeStoreContractTest;
import io.kodama.core.store.MessageStoreContractTest;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RemoteMessageStoreProvider;
import io.kodama.core.store.RepliesContractTest;
import io.kodama.core.store.postgres.LargeMessagesContractTest;
import io.kodama.core.store.postgres.MessageExtrasContractTest;
import io.kodama.core.store.postgres.RemoteDifferenceIT;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the store contract tests with messages stored in a real Cassandra node. */
@Tag("system")
@Tag("cluster")
@Requires(Program.JAVA17)
class CassandraStoreContractsIT {

  private static RemoteMessageStoreProvider.ConnectedStore cassandra;
  private static StoreFixture fixture;

  @BeforeAll
  static void open() {
    cassandra = TestCassandra.connect(TestCassandra.shared("stores"));
    fixture = StoreFixture.withRemote(cassandra);
  }

  @AfterAll
  static void close() {
    fixture.close();
    cassandra.close();
  }

  @Nested
  class Messages extends MessageStoreContractTest {

    @Override
    protected StoreFixture stores() {
      return fixture;
    }
  }

  @Nested
  class Changes extends ChangeStoreContractTest {

    @Override
    protected StoreFixture stores() {
      return fixture;
    }
  }

  @Nested
  class Differences extends RemoteDifferenceIT {

    private static final AtomicInteger KEYSPACES = new AtomicInteger();

    @Override
    protected RemoteMessageStore remote() {
      return TestCassandra.connect(
          TestCassandra.shared("differences" + KEYSPACES.incrementAndGet()));
    }
  }

  @Nested
  class Replies extends RepliesContractTest {

    @Override
    protected StoreFixture stores() {
      return fixture;
    }
  }

  @Nested
  class Extras extends MessageExtrasContractTest {
    @Override
    protected StoreFixture stores() {
      return fixture;
    }
  }

  @Nested
  class LargeMessages extends LargeMessagesContractTest {
    @Override
    protected StoreFixture stores() {
      return fixture;
    }
  }
}
