package io.kodama.core.gateway.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.call.Call;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CallSequencerTest {

  private final List<Call> output = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final CallSequencer sequencer = new CallSequencer(output::add, timers::add);

  private static Call call(long id, long version) {
    return new Call(
        id, new RoomId(1), version, Call.State.ACTIVE, List.of(), Set.of(), List.of(), null);
  }

  private void reconcile(Call... stored) {
    sequencer.reconcile(sequencer.running(), List.of(stored));
  }

  private void elapseHoldTime() {
    timers.forEach(Runnable::run);
    timers.clear();
  }

  @Test
  void shouldRestoreTheOrderOfShuffledAndRepeatedVersions() {
    List<Call> history =
        List.of(call(9, 1), call(9, 2), call(9, 3), call(9, 3).ended(), call(8, 1), call(8, 2));
    for (int seed = 0; seed < 200; seed++) {
      List<Call> arrivals = new ArrayList<>(history);
      arrivals.addAll(history);
      Collections.shuffle(arrivals.subList(1, arrivals.size()), new Random(seed));
      List<Call> ordered = new ArrayList<>();
      CallSequencer fresh = new CallSequencer(ordered::add, _ -> {});

      assertThat(arrivals.stream().map(fresh::offer).toList()).allMatch(CompletableFuture::isDone);
      assertThat(ordered).as("seed " + seed).isEqualTo(history);
    }
  }

  @Test
  void shouldSkipALostVersionAfterTheHoldTime() {
    sequencer.offer(call(1, 1));
    CompletableFuture<Void> applied = sequencer.offer(call(1, 3));
    assertThat(applied).isNotDone();

    elapseHoldTime();
    sequencer.offer(call(1, 2));

    assertThat(applied).isDone();
    assertThat(output).containsExactly(call(1, 1), call(1, 3));
  }

  @Test
  void shouldHoldALimitedNumberOfVersions() {
    for (int i = 0; i < CallSequencer.MAX_HELD; i++) {
      sequencer.offer(call(1, 2L + i));
    }

    assertThat(output).hasSize(CallSequencer.MAX_HELD);
  }

  @Test
  void shouldEndAMissingCallBeforeStartingItsSuccessor() {
    sequencer.offer(call(2, 1));

    reconcile(call(1, 4));
    elapseHoldTime();

    assertThat(output).containsExactly(call(2, 1), call(2, 1).endedAt(Long.MAX_VALUE), call(1, 4));
  }

  @Test
  void shouldNotSkipVersionsThatReconciliationHasOvertaken() {
    sequencer.offer(call(1, 1));

    reconcile();
    sequencer.offer(call(1, 2));
    sequencer.offer(call(1, 2).ended());
    elapseHoldTime();

    assertThat(output).containsExactly(call(1, 1), call(1, 2), call(1, 2).ended());
  }

  @Test
  void shouldKeepChangesThatArriveWhileTheDatabaseIsRead() {
    sequencer.offer(call(1, 1));
    List<Call> known = sequencer.running();
    sequencer.offer(call(1, 1).ended());
    sequencer.offer(call(2, 1));

    sequencer.reconcile(known, List.of(call(1, 1)));
    elapseHoldTime();

    assertThat(output).containsExactly(call(1, 1), call(1, 1).ended(), call(2, 1));
  }

  @Test
  void shouldNotReplaceACallWithALateVersionOfAnother() {
    sequencer.offer(call(2, 1));
    sequencer.offer(call(1, 5));
    elapseHoldTime();

    assertThat(output).containsExactly(call(2, 1));
  }

  @Test
  void shouldFollowADatabaseThatHasLostCommits() {
    sequencer.apply(call(1, 3));
    reconcile(call(1, 1));
    assertThat(output).containsExactly(call(1, 3), call(1, 1));

    sequencer.offer(call(1, 1).ended());
    for (int i = 0; i <= CallSequencer.ENDED_ROUNDS; i++) {
      reconcile(call(1, 1));
    }
    assertThat(sequencer.running()).containsExactly(call(1, 1));
  }
}
