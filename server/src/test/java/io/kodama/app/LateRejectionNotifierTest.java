package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.ingest.IngestBatch.RejectedDraft;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.DraftRejection;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LateRejectionNotifierTest {

  private final RecordingDelivery directives = new RecordingDelivery();
  private final LateRejectionNotifier notifier = new LateRejectionNotifier(directives);

  @Test
  void shouldNotifySendingConnection() {
    Draft draft = draft(new Draft.Origin("gateway-1-00", 7));

    notifier.accept(new RejectedDraft(draft, DraftRejection.UNSTORABLE, "no"));

    assertThat(directives.sent)
        .containsExactly(
            "gateway-1-00 "
                + new ConnectionDirective.DraftRejected(
                    7, draft.roomId(), draft.clientId(), DraftRejection.UNSTORABLE));
  }

  @Test
  void shouldNotNotifyWhenDraftCameOverHttp() {
    notifier.accept(new RejectedDraft(draft(null), DraftRejection.NOT_MEMBER, "no"));

    assertThat(directives.sent).isEmpty();
  }

  static Draft draft(Draft.@Nullable Origin origin) {
    return new DraftBuilder(new RoomId(1), new UserId(2), "hello", Instant.EPOCH)
        .origin(origin)
        .build();
  }

  /** Records each directive and its target gateway. */
  private static final class RecordingDelivery implements Delivery {

    private final List<String> sent = new ArrayList<>();

    @Override
    public CompletionStage<Void> sendDirective(String gatewayId, ConnectionDirective directive) {
      sent.add(gatewayId + " " + directive);
      return CompletableFuture.failedFuture(new IllegalStateException("not there any more"));
    }

    @Override
    public CompletionStage<Void> publishMessages(List<Message> messages, Instant committedAt) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> publishSignal(RoomSignal signal) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> publishChange(RoomChange change) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> publishStateChange(StateChange change) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
