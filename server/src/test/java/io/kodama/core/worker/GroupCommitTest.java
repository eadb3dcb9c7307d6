package io.kodama.core.worker;

import static io.kodama.core.ingest.TestDrafts.drafts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.worker.BatchCommitter.Result;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.platform.telemetry.Metrics;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupCommitTest {

  private static final int MAX_DRAFTS = 100;

  private final Metrics metrics = new Metrics();
  private final FakeMessageStore store = new FakeMessageStore();
  private final FakeDelivery delivery = new FakeDelivery();
  private final GroupCommit group =
      new GroupCommit(
          new BatchCommitter(store, delivery, InstantSource.system(), metrics), MAX_DRAFTS);

  @AfterEach
  void close() {
    metrics.close();
  }

  /** Commits the batch of one partition on a separate thread, as each partition does. */
  private CompletableFuture<Optional<Result>> commit(List<Draft> batch) {
    CompletableFuture<Optional<Result>> result = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                result.complete(group.commit(batch));
              } catch (InterruptedException e) {
                result.completeExceptionally(e);
              }
            });
    return result;
  }

  /** Queues the batches in order while one draft of another room is being stored. */
  private List<CompletableFuture<Optional<Result>>> commitWhileBusy(List<List<Draft>> batches) {
    List<CompletableFuture<Optional<Result>>> results = new ArrayList<>();
    synchronized (store) { // Holding the monitor blocks any thread that appends.
      CompletableFuture<Optional<Result>> first = commit(batch(99, 1));
      await().until(() -> group.isCommitting() && group.waitingCount() == 0);
      for (List<Draft> batch : batches) {
        results.add(commit(batch));
        await().until(() -> group.waitingCount() == results.size());
      }
      assertThat(first).isNotDone();
    }
    return results;
  }

  private static List<Draft> batch(long room, int size) {
    return drafts(new RoomId(room), 0, size);
  }

  private static Optional<Result> join(CompletableFuture<Optional<Result>> result) {
    return result.orTimeout(60, TimeUnit.SECONDS).join();
  }

  @Test
  void shouldCommitQueuedBatchesInOneTransaction() {
    List<CompletableFuture<Optional<Result>>> results =
        commitWhileBusy(List.of(batch(1, 2), batch(2, 3), batch(3, 1)));

    assertThat(results).allSatisfy(result -> assertThat(join(result)).isPresent());
    assertThat(store.batches).containsExactly(1, 6);
    assertThat(delivery.hints).hasSize(7);
  }

  @Test
  void shouldRespectLimitButCommitLargeBatchAlone() {
    commitWhileBusy(List.of(batch(1, 60), batch(2, 60), batch(3, 300), batch(4, 10), batch(5, 10)))
        .forEach(GroupCommitTest::join);

    assertThat(store.batches).containsExactly(1, 60, 60, 300, 20);
  }

  @Test
  void shouldReturnRejectionsToTheirOwnPartition() {
    Draft fromNonMember = withContent(batch(2, 1).getFirst(), FakeMessageStore.NON_MEMBER);

    List<CompletableFuture<Optional<Result>>> results =
        commitWhileBusy(List.of(batch(1, 2), List.of(fromNonMember), batch(3, 2)));

    assertThat(join(results.get(0)).orElseThrow().rejected()).isEmpty();
    assertThat(join(results.get(1)).orElseThrow().rejected())
        .singleElement()
        .satisfies(rejected -> assertThat(rejected.draft()).isEqualTo(fromNonMember));
    assertThat(join(results.get(2)).orElseThrow().rejected()).isEmpty();
    assertThat(store.messages).hasSize(5);
  }

  @Test
  void shouldFallBackToSeparateCommitsOnAnyFailure() {
    Draft bad = withContent(batch(2, 1).getFirst(), FakeMessageStore.POISON);

    List<CompletableFuture<Optional<Result>>> results =
        commitWhileBusy(List.of(batch(1, 2), List.of(bad)));

    assertThat(results).allSatisfy(result -> assertThat(join(result)).isEmpty());
    assertThat(store.messages).hasSize(1);
    store.isUnavailable = true;
    assertThat(join(commit(batch(3, 1)))).isEmpty();
    store.isUnavailable = false;
    store.hasBug = true;
    assertThat(join(commit(batch(3, 1)))).isEmpty();
    assertThat(join(commit(batch(3, 1)))).isPresent();
  }

  private static Draft withContent(Draft d, String content) {
    return new DraftBuilder(d.roomId(), d.userId(), content, d.acceptedAt())
        .clientId(d.clientId())
        .messageType(d.messageType())
        .origin(d.origin())
        .build();
  }
}
