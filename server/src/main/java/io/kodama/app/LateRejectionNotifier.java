package io.kodama.app;

import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.ingest.IngestBatch.RejectedDraft;
import io.kodama.model.Draft;
import io.kodama.platform.telemetry.MessageTracer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies senders of drafts that were acked by the ingest log but later rejected. HTTP senders
 * have no connection and are not notified. Thread-safe and non-blocking.
 */
record LateRejectionNotifier(Delivery delivery) implements Consumer<RejectedDraft> {

  private static final Logger LOG = LoggerFactory.getLogger(LateRejectionNotifier.class);

  @Override
  public void accept(RejectedDraft rejected) {
    Draft draft = rejected.draft();
    Draft.Origin origin = draft.origin();
    if (origin == null) {
      return;
    }
    delivery
        .sendDirective(
            origin.gatewayId(),
            new ConnectionDirective.DraftRejected(
                origin.connectionId(), draft.roomId(), draft.clientId(), rejected.reason()))
        .exceptionally(
            failure -> {
              LOG.atInfo()
                  .addKeyValue("roomId", draft.roomId())
                  .addKeyValue("clientId", draft.clientId())
                  .addKeyValue("traceId", MessageTracer.traceId(draft.clientId()))
                  .setCause(failure)
                  .log("Failed to notify a sender of a rejected message");
              return null;
            });
  }
}
