package io.kodama.core.gateway;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.Directive;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.model.Message;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A delivery that drops message hints while dropping is enabled. */
final class LossyDelivery implements Delivery {

  private final Delivery real;
  private volatile boolean dropping;

  LossyDelivery(Delivery real) {
    this.real = real;
  }

  void drop(boolean nowDropping) {
    dropping = nowDropping;
  }

  @Override
  public CompletionStage<Void> committed(List<Message> messages, Instant committedAt) {
    return dropping
        ? CompletableFuture.completedFuture(null)
        : real.committed(messages, committedAt);
  }

  @Override
  public CompletionStage<Void> signal(RoomSignal signal) {
    return real.signal(signal);
  }

  @Override
  public CompletionStage<Void> changed(RoomChange change) {
    return real.changed(change);
  }

  @Override
  public CompletionStage<Void> stateChanged(StateChange change) {
    return real.stateChanged(change);
  }

  @Override
  public CompletionStage<Void> direct(String gatewayId, Directive directive) {
    return real.direct(gatewayId, directive);
  }

  @Override
  public void close() {
    real.close();
  }
}
