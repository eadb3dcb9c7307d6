package io.kodama.core.gateway;

import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.Delivery;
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

  private final Delivery delegate;
  private volatile boolean dropping;

  LossyDelivery(Delivery delegate) {
    this.delegate = delegate;
  }

  void setDropping(boolean nowDropping) {
    dropping = nowDropping;
  }

  @Override
  public CompletionStage<Void> publishMessages(List<Message> messages, Instant committedAt) {
    return dropping
        ? CompletableFuture.completedFuture(null)
        : delegate.publishMessages(messages, committedAt);
  }

  @Override
  public CompletionStage<Void> publishSignal(RoomSignal signal) {
    return delegate.publishSignal(signal);
  }

  @Override
  public CompletionStage<Void> publishChange(RoomChange change) {
    return delegate.publishChange(change);
  }

  @Override
  public CompletionStage<Void> publishStateChange(StateChange change) {
    return delegate.publishStateChange(change);
  }

  @Override
  public CompletionStage<Void> sendDirective(String gatewayId, ConnectionDirective directive) {
    return delegate.sendDirective(gatewayId, directive);
  }

  @Override
  public void close() {
    delegate.close();
  }
}
