package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.Directive;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.ingest.IngestBatch.Refused;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.Refusal;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LateRefusalsTest {

  private final Directives directives = new Directives();
  private final LateRefusals refusals = new LateRefusals(directives);

  @Test
  void shouldTellTheConnectionThatSentIt() {
    Draft draft = draft(new Draft.Origin("gateway-1-00", 7));

    refusals.accept(new Refused(draft, Refusal.UNSTORABLE, "no"));

    assertThat(directives.sent)
        .containsExactly(
            "gateway-1-00 "
                + new Directive.DraftRefused(
                    7, draft.roomId(), draft.clientId(), Refusal.UNSTORABLE));
  }

  @Test
  void shouldTellNobodyWhenItCameOverHttp() {
    refusals.accept(new Refused(draft(null), Refusal.NOT_MEMBER, "no"));

    assertThat(directives.sent).isEmpty();
  }

  private static Draft draft(Draft.@Nullable Origin origin) {
    return new Draft(
        new RoomId(1), new UserId(2), UUID.randomUUID(), "text", "hello", Instant.EPOCH, origin);
  }

  /** Records each directive and its target gateway. */
  private static final class Directives implements Delivery {

    private final List<String> sent = new ArrayList<>();

    @Override
    public CompletionStage<Void> direct(String gatewayId, Directive directive) {
      sent.add(gatewayId + " " + directive);
      return CompletableFuture.failedFuture(new IllegalStateException("not there any more"));
    }

    @Override
    public CompletionStage<Void> committed(List<Message> messages, Instant committedAt) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> signal(RoomSignal signal) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> changed(RoomChange change) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> stateChanged(StateChange change) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
