package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.kodama.core.ingest.rabbit.TestBroker;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.search.SearchService.ClosePage;
import io.kodama.feature.search.SearchService.Page;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.SearchQuery;
import io.kodama.feature.search.index.SearchQueryParser;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.feature.search.relay.SearchRelay;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.capacity.OverloadException.Reason;
import io.kodama.platform.capacity.Requester;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.runtime.InstanceName;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the search of several API servers step by step, with PostgreSQL, RabbitMQ and Lucene. */
@Tag("system")
@Requires(Program.RABBITMQ)
@Order(TestBroker.ORDER)
class SearchReplicasIT {

  @AutoClose private final StoreFixture fixture = new StoreFixture();
  private final MemorySearchStore messages = new MemorySearchStore();
  private final RoomId room = new RoomId(5);
  private final List<Node> nodes = new ArrayList<>();
  @TempDir private Path root;

  private final class Node {
    final Path dir;
    final SearchIndexManager local;
    final SearchRelay relay;
    final ReplicaLease lease;
    final ClusterIndexes indexes;
    final ScheduledJob leaseJob;
    final ScheduledJob connectionJob;

    Node(String name) {
      dir = root.resolve(name);
      String instance = InstanceName.of(name);
      InstantSource clock = InstantSource.fixed(Instant.EPOCH);
      JobRunner jobs = TestJobs.manual(new Metrics(), clock);
      var replicas = new ReplicaStore(fixture.database, instance, 2);
      local =
          new SearchIndexManager(
              new LuceneIndexDirectory(dir), messages, TestJobs.unguarded(), new Metrics(), clock);
      relay = new SearchRelay(List.of(TestBroker.shared().uri()), instance, Duration.ofHours(1));
      indexes = new ClusterIndexes(local, replicas, relay);
      lease = new ReplicaLease(replicas, local);
      connectionJob = relay.start(jobs, indexes::runLocally);
      leaseJob = lease.start(jobs);
    }

    void updateLease() {
      TestJobs.run(leaseJob);
      local.maintain();
    }

    /** Leaves the lease behind. */
    void crash() {
      nodes.remove(this);
      relay.close();
      local.close();
    }

    Page search(SearchService.Order order, @Nullable String cursor) throws IOException {
      SearchQuery query = SearchQueryParser.parse("plum from:ann", ZoneOffset.UTC, Instant.EPOCH);
      return new SearchService(messages, indexes)
          .search(MemorySearchStore.ANN, query, order, cursor, 2);
    }

    ClosePage searchClose() throws IOException {
      SearchQuery query = SearchQueryParser.parse("pears jams", ZoneOffset.UTC, Instant.EPOCH);
      return new SearchService(messages, indexes)
          .searchClose(MemorySearchStore.ANN, query, SearchService.Order.NEWEST, null, true, 9);
    }

    Page search() throws IOException {
      return search(SearchService.Order.NEWEST, null);
    }

    void assertFinds() throws IOException {
      Page page = search();
      assertThat(page.found()).hasSize(2);
      assertThat(page.isComplete()).isTrue();
    }
  }

  @BeforeEach
  void write() {
    List.of("plum", "plums", "plum jam", "pear").forEach(text -> messages.append(room, text));
  }

  @AfterEach
  void stop() {
    List.copyOf(nodes).forEach(Node::crash);
  }

  private Node start(String name) {
    nodes.add(new Node(name));
    return nodes.getLast();
  }

  private void settle() {
    for (int i = 0; i < 3; i++) {
      for (Node node : nodes) {
        TestJobs.run(node.connectionJob); // a stalled broker can time out a handshake
        node.local.index();
        node.updateLease();
      }
    }
  }

  private List<Node> holders() {
    return nodes.stream().filter(node -> node.local.mayHaveFiles()).toList();
  }

  private void expireLeases() {
    fixture
        .database
        .query(Sql.parse("UPDATE search_replicas SET renewed_at = now() - interval '46 s'"))
        .update();
  }

  @Test
  void shouldIndexTwiceAndReturnTheSamePagesOnEightServers() throws IOException {
    IntStream.range(0, 8).forEach(i -> start("api" + i));
    assertThat(nodes.getLast().search().isComplete()).isFalse();
    settle();

    assertThat(holders()).isEqualTo(nodes.subList(0, 2));
    assertThat(messages.indexed).isEqualTo(2 * messages.room(room).size());
    for (SearchService.Order order : SearchService.Order.values()) {
      Page first = nodes.getFirst().search(order, null);
      Page second = nodes.getFirst().search(order, first.nextCursor());
      assertThat(second.found()).hasSize(1);
      for (Node node : nodes) {
        assertThat(node.search(order, null)).isEqualTo(first);
        assertThat(node.search(order, first.nextCursor())).isEqualTo(second);
      }
    }
    ClosePage close = nodes.getFirst().searchClose();
    assertThat(close.close()).hasSize(2);
    for (Node node : nodes) {
      assertThat(node.searchClose()).isEqualTo(close);
    }
  }

  @Test
  void shouldVerifyRelayedHitsAgainstTheStore() throws IOException {
    List.of("a", "b", "c").forEach(this::start);
    settle();
    messages.delete(room, 3);
    messages.edit(room, 2, "peach");

    assertThat(nodes.getLast().search().found())
        .extracting(hit -> hit.message().content())
        .containsExactly("plum");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldFailOverAndReplaceACrashedHolder(int crashed) throws IOException {
    List.of("a", "b", "c", "d").forEach(this::start);
    settle();
    nodes.get(crashed).crash();
    nodes.getLast().assertFinds();

    expireLeases();
    nodes.forEach(Node::updateLease);

    assertThat(holders()).isEqualTo(nodes.subList(0, 2));
    assertThat(nodes.get(1).local.state()).isEqualTo(ReplicaState.BUILDING);
    for (Node node : nodes) {
      node.assertFinds();
    }
  }

  @Test
  void shouldReportIncompleteResultsAfterAllHoldersHaveStopped() throws IOException {
    List.of("a", "b", "c").forEach(this::start);
    for (Node holder : holders()) {
      holder.lease.release();
      holder.crash();
    }
    assertThat(nodes.getFirst().search().isComplete()).isFalse();

    settle();

    nodes.getFirst().assertFinds();
  }

  @Test
  void shouldNotCountItsOwnLeaseFromBeforeACrash() {
    List.of("a", "b", "c").forEach(this::start);
    settle();
    nodes.getFirst().crash();
    Node restarted = start("a");
    settle();

    assertThat(holders()).containsExactly(nodes.getFirst(), restarted);
  }

  @Test
  void shouldPreferAReturningIndexToAnUnfinishedOne() {
    Node a = start("a");
    Node b = start("b");
    Node c = start("c");
    settle();
    a.lease.release();
    a.crash();
    c.updateLease();
    assertThat(holders()).containsExactly(b, c);

    Node restarted = start("a");
    restarted.local.index();
    List.of(b, restarted, c).forEach(Node::updateLease);

    assertThat(holders()).containsExactly(b, restarted);
  }

  @Test
  void shouldDeleteSurplusIndexAfterDatabaseOutage() throws IOException {
    List.of("a", "b", "c").forEach(this::start);
    settle();
    Node c = nodes.getLast();
    expireLeases();
    c.updateLease();
    c.local.index();
    assertThat(c.local.state()).isEqualTo(ReplicaState.COMPLETE);
    settle();

    assertThat(holders()).isEqualTo(nodes.subList(0, 2));
    assertThat(c.dir).isEmptyDirectory();
    c.assertFinds();
  }

  @Test
  void shouldReplaceAndReportAnIndexThatCannotBeOpened() throws IOException {
    Node a = start("a");
    Node sharingDirectory = start("a");
    Node c = start("c");
    settle();

    assertThat(nodes)
        .filteredOn(node -> node.local.state() == ReplicaState.COMPLETE)
        .containsExactly(a, c);
    assertThat(a.local.problem()).isEmpty();
    assertThat(sharingDirectory.local.problem()).isPresent();
    sharingDirectory.assertFinds();
  }

  @Test
  void shouldNeedTheBrokerOnlyWithoutALocalIndex() throws IOException {
    List.of("a", "b", "c").forEach(this::start);
    settle();
    nodes.forEach(node -> node.relay.close());
    nodes.getFirst().assertFinds();
    assertThatThrownBy(nodes.getLast()::search).isInstanceOf(IOException.class);

    nodes.forEach(node -> TestJobs.run(node.connectionJob));

    nodes.getLast().assertFinds();
  }

  @Test
  void shouldFailAPendingQueryOnShutdown() {
    List<String> broker = List.of(TestBroker.shared().uri());
    Semaphore resume = new Semaphore(0);
    SearchRelay client = new SearchRelay(broker, "stopping", Duration.ofDays(1));
    try (var server = new SearchRelay(broker, "slow", Duration.ofDays(1))) {
      SearchRelay.Handler stopClient =
          _ -> {
            client.close();
            resume.acquireUninterruptibly();
            throw new IOException("closed");
          };
      client.start(TestJobs.manual(InstantSource.system()), stopClient);
      server.start(TestJobs.manual(InstantSource.system()), stopClient);

      assertThatThrownBy(
              () -> client.query("slow", HitQuery.highestIds(List.of(), new MessageId(1), 1)))
          .isInstanceOf(IOException.class);
    } finally {
      resume.release();
      client.close();
    }
  }

  @Test
  void shouldForwardTheUserAndTheCancellationOfAQuery() {
    Cancellation client = new Cancellation();
    CompletableFuture<Object> cancelledFor = new CompletableFuture<>();
    try (var relay =
        new SearchRelay(List.of(TestBroker.shared().uri()), "busy", Duration.ofDays(1))) {
      relay.start(
          TestJobs.manual(InstantSource.system()),
          query -> {
            if (query.limit() == 1) {
              Object owner = Requester.current().owner();
              Cancellation.current().onCancel(() -> cancelledFor.complete(owner));
              client.cancel();
              cancelledFor.join();
            }
            throw new OverloadException(Reason.OVER_SHARE, "too many");
          });
      IntFunction<OverloadException> rejection =
          limit ->
              catchThrowableOfType(
                  OverloadException.class,
                  () ->
                      relay.query("busy", HitQuery.highestIds(List.of(), new MessageId(1), limit)));

      assertThat(client.call(() -> rejection.apply(1)).reason()).isEqualTo(Reason.CANCELLED);
      await().until(cancelledFor::isDone);
      assertThat(cancelledFor).isCompletedWithValue(Requester.current().owner().toString());
      assertThat(rejection.apply(2).reason()).isEqualTo(Reason.OVER_SHARE);
    }
  }

  @Test
  void shouldStopWaitingForAServerThatDoesNotReply() {
    JobRunner jobs = TestJobs.manual(InstantSource.system());
    Semaphore resume = new Semaphore(0);
    try (var relay =
        new SearchRelay(List.of(TestBroker.shared().uri()), "paused", Duration.ofMillis(1))) {
      relay.start(
          jobs,
          _ -> {
            resume.acquireUninterruptibly();
            throw new IOException("closed");
          });

      assertThatThrownBy(
              () -> relay.query("paused", HitQuery.highestIds(List.of(), new MessageId(1), 1)))
          .hasMessage("paused did not reply");
    } finally {
      resume.release();
    }
  }
}
