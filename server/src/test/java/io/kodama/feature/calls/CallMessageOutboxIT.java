package io.kodama.feature.calls;

import static io.kodama.feature.calls.CallFixture.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CallMessageOutboxIT {
  private final CallFixture calls = new CallFixture();

  @BeforeEach
  void endACallWithoutPostingItsMessage() {
    calls.join(calls.ann);
    calls.service.leave(calls.room, calls.latest().participants().getFirst());
  }

  @Test
  void shouldPostOnceDespiteABusyLogAndACrash() {
    runOutbox(_ -> new Receipt.Busy(Duration.ZERO));
    assertThatIllegalStateException().isThrownBy(() -> runOutbox(this::storeAndCrash));
    assertThat(calls.store.listEnded(null, 10)).hasSize(1);

    runOutbox(this::store);

    assertThat(calls.history()).hasSize(1);
    finishOutbox(this::storeAndCrash);
  }

  @Test
  void shouldPostAgainIfARemovalOfTheStarterOvertookTheMessage() {
    runOutbox(
        draft -> {
          calls.api.rooms.removeMember(
              calls.room, draft.userId(), draft.acceptedAt().minusMillis(1));
          return store(draft);
        });
    assertThat(calls.history()).isEmpty();

    finishOutbox(this::store);

    assertThat(calls.history()).hasSize(1);
  }

  @Test
  void shouldAllowTheNextCallWhileAMessageIsPending() {
    calls.join(calls.bob);
    calls.leave(calls.bob);

    assertThat(calls.history())
        .map(Message::userId)
        .containsExactly(calls.ann.userId(), calls.bob.userId());
  }

  @Test
  void shouldDiscardTheMessageOfADeletedRoom() {
    expect(204, calls.owner.delete(calls.path("")));

    runOutbox(this::storeAndCrash);

    finishOutbox(this::storeAndCrash);
  }

  /** Runs the outbox again later, and asserts that no call remains. */
  private void finishOutbox(Function<Draft, Receipt> log) {
    calls.execute("UPDATE calls SET posted_at = posted_at - interval '2 minutes'");
    runOutbox(log);
    assertThat(calls.store.hasCalls()).isFalse();
  }

  private void runOutbox(Function<Draft, Receipt> log) {
    new CallMessageOutbox(calls.store, new ScriptedLog(log), InstantSource.system())
        .runOnce(TestJobs.unguarded());
  }

  private Receipt store(Draft draft) {
    calls.api.messages.append(List.of(draft));
    return new Receipt.Durable();
  }

  private Receipt storeAndCrash(Draft draft) {
    store(draft);
    throw new IllegalStateException("crash");
  }

  private record ScriptedLog(Function<Draft, Receipt> script) implements IngestLog {
    @Override
    public CompletionStage<Receipt> append(Draft draft) {
      return CompletableFuture.completedStage(script.apply(draft));
    }

    @Override
    public int partitions() {
      return 1;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void close() {}
  }
}
