package io.kodama.app;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.Directive;
import io.kodama.core.ingest.IngestBatch.Refused;
import io.kodama.model.Draft;
import io.kodama.platform.telemetry.Traces;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies senders of drafts that were acked by the ingest log but later rejected. HTTP senders
 * have no connection and are not notified. Thread-safe and non-blocking.
 */
final class LateRefusals implements Consumer<Refused> {

  private static final Logger LOG = LoggerFactory.getLogger(LateRefusals.class);

  private final Delivery delivery;

  LateRefusals(Delivery delivery) {
    this.delivery = delivery;
  }

  @Override
  public void accept(Refused refused) {
    Draft draft = refused.draft();
    Draft.Origin origin = draft.origin();
    if (origin == null) {
      return;
    }
    delivery
        .direct(
            origin.gatewayId(),
            new Directive.DraftRefused(
                origin.connectionId(), draft.roomId(), draft.clientId(), refused.reason()))
        .exceptionally(
            failure -> {
              LOG.atInfo()
                  .addKeyValue("roomId", draft.roomId())
                  .addKeyValue("clientId", draft.clientId())
                  .addKeyValue("traceId", Traces.id(draft.clientId()))
                  .setCause(failure)
                  .log("a sender could not be told of a refusal");
              return null;
            });
  }
}
