package io.kodama.core.worker;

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
import java.util.concurrent.CopyOnWriteArrayList;

/** Records delivery hints, and fails on demand. */
final class FakeDelivery implements Delivery {

  final List<Message> hints = new CopyOnWriteArrayList<>();
  volatile boolean isBroken;

  @Override
  public CompletionStage<Void> publishMessages(List<Message> messages, Instant committedAt) {
    if (isBroken) {
      return CompletableFuture.failedFuture(new IllegalStateException("no bus"));
    }
    hints.addAll(messages);
    return CompletableFuture.completedFuture(null);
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
  public CompletionStage<Void> sendDirective(String gatewayId, ConnectionDirective directive) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
