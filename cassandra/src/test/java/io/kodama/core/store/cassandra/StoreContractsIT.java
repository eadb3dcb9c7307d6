package io.kodama.core.store.cassandra;

import io.kodama.core.store.AnswersContractTest;
import io.kodama.core.store.ChangeStoreContractTest;
import io.kodama.core.store.MessageStoreContractTest;
import io.kodama.core.store.RemoteMessageService;
import io.kodama.core.store.RemoteMessageStore;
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
@Requires(Program.JAVA17)
class StoreContractsIT {

  private static RemoteMessageService.Reached cassandra;
  private static StoreFixture both;

  @BeforeAll
  static void open() {
    cassandra = TestCassandra.reach(TestCassandra.shared("stores"));
    both = StoreFixture.withRemote(cassandra);
  }

  @AfterAll
  static void close() {
    both.close();
    cassandra.close();
  }

  @Nested
  class Messages extends MessageStoreContractTest {

    @Override
    protected StoreFixture stores() {
      return both;
    }
  }

  @Nested
  class Changes extends ChangeStoreContractTest {

    @Override
    protected StoreFixture stores() {
      return both;
    }
  }

  @Nested
  class Differences extends RemoteDifferenceIT {

    private static final AtomicInteger KEYSPACES = new AtomicInteger();

    @Override
    protected RemoteMessageStore remote() {
      return TestCassandra.reach(TestCassandra.shared("differences" + KEYSPACES.incrementAndGet()));
    }
  }

  @Nested
  class Answers extends AnswersContractTest {

    @Override
    protected StoreFixture stores() {
      return both;
    }
  }
}
