package io.kodama.core.worker;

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
import java.util.concurrent.CopyOnWriteArrayList;

/** Records delivery hints, and fails on demand. */
final class FakeDelivery implements Delivery {

  final List<Message> hints = new CopyOnWriteArrayList<>();
  volatile boolean isBroken;

  @Override
  public CompletionStage<Void> committed(List<Message> messages, Instant committedAt) {
    if (isBroken) {
      return CompletableFuture.failedFuture(new IllegalStateException("no bus"));
    }
    hints.addAll(messages);
    return CompletableFuture.completedFuture(null);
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
  public CompletionStage<Void> direct(String gatewayId, Directive directive) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
