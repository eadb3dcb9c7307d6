package io.kodama.core.worker;

import static io.kodama.core.ingest.Drafts.drafts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.worker.Commit.Done;
import io.kodama.model.Draft;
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
  private final FakeStore store = new FakeStore();
  private final FakeDelivery delivery = new FakeDelivery();
  private final GroupCommit group =
      new GroupCommit(new Commit(store, delivery, InstantSource.system(), metrics), MAX_DRAFTS);

  @AfterEach
  void close() {
    metrics.close();
  }

  /** Commits the batch of one partition on a separate thread, as each partition does. */
  private CompletableFuture<Optional<Done>> commit(List<Draft> batch) {
    CompletableFuture<Optional<Done>> answer = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                answer.complete(group.commit(batch));
              } catch (InterruptedException e) {
                answer.completeExceptionally(e);
              }
            });
    return answer;
  }

  /** Queues the batches in order while one draft of another room is being stored. */
  private List<CompletableFuture<Optional<Done>>> gathered(List<List<Draft>> batches) {
    List<CompletableFuture<Optional<Done>>> answers = new ArrayList<>();
    synchronized (store) { // Holding the monitor blocks any thread that appends.
      CompletableFuture<Optional<Done>> first = commit(batch(99, 1));
      await().until(() -> group.isCommitting() && group.waiting() == 0);
      for (List<Draft> batch : batches) {
        answers.add(commit(batch));
        await().until(() -> group.waiting() == answers.size());
      }
      assertThat(first).isNotDone();
    }
    return answers;
  }

  private static List<Draft> batch(long room, int size) {
    return drafts(new RoomId(room), 0, size);
  }

  private static Optional<Done> join(CompletableFuture<Optional<Done>> answer) {
    return answer.orTimeout(60, TimeUnit.SECONDS).join();
  }

  @Test
  void shouldStoreWhatHasGatheredInOneTransaction() {
    List<CompletableFuture<Optional<Done>>> answers =
        gathered(List.of(batch(1, 2), batch(2, 3), batch(3, 1)));

    assertThat(answers).allSatisfy(answer -> assertThat(join(answer)).isPresent());
    assertThat(store.batches).containsExactly(1, 6);
    assertThat(delivery.hints).hasSize(7);
  }

  @Test
  void shouldKeepToItsBoundButTakeALargeBatchByItself() {
    gathered(List.of(batch(1, 60), batch(2, 60), batch(3, 300), batch(4, 10), batch(5, 10)))
        .forEach(GroupCommitTest::join);

    assertThat(store.batches).containsExactly(1, 60, 60, 300, 20);
  }

  @Test
  void shouldGiveEachPartitionItsOwnRefusals() {
    Draft stranger = withContent(batch(2, 1).getFirst(), FakeStore.STRANGER);

    List<CompletableFuture<Optional<Done>>> answers =
        gathered(List.of(batch(1, 2), List.of(stranger), batch(3, 2)));

    assertThat(join(answers.get(0)).orElseThrow().refused()).isEmpty();
    assertThat(join(answers.get(1)).orElseThrow().refused())
        .singleElement()
        .satisfies(refused -> assertThat(refused.draft()).isEqualTo(stranger));
    assertThat(join(answers.get(2)).orElseThrow().refused()).isEmpty();
    assertThat(store.messages).hasSize(5);
  }

  @Test
  void shouldSendEverybodyOnAloneWhateverKeepsThemFromCommittingTogether() {
    Draft bad = withContent(batch(2, 1).getFirst(), FakeStore.POISON);

    List<CompletableFuture<Optional<Done>>> answers = gathered(List.of(batch(1, 2), List.of(bad)));

    assertThat(answers).allSatisfy(answer -> assertThat(join(answer)).isEmpty());
    assertThat(store.messages).hasSize(1);
    store.isAway = true;
    assertThat(join(commit(batch(3, 1)))).isEmpty();
    store.isAway = false;
    store.hasBug = true;
    assertThat(join(commit(batch(3, 1)))).isEmpty();
    assertThat(join(commit(batch(3, 1)))).isPresent();
  }

  private static Draft withContent(Draft d, String content) {
    return new Draft(
        d.roomId(), d.userId(), d.clientId(), d.messageType(), content, d.acceptedAt(), d.origin());
  }
}
