package io.kodama.core.call.memory;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kodama.core.call.Call;
import io.kodama.core.call.CallBus;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Calls the gateway of this process directly. */
public final class MemoryCallBus implements CallBus {

  private volatile @Nullable Listener listener;

  @Override
  public CompletionStage<Optional<DeviceId>> findDevice(UserId user, String sessionId) {
    Listener gateway = listener;
    return completedFuture(
        gateway == null ? Optional.empty() : gateway.findDevice(user, sessionId));
  }

  @Override
  public CompletionStage<Void> publish(Call call) {
    Listener gateway = listener;
    return gateway == null ? completedFuture(null) : gateway.onChange(call);
  }

  @Override
  public CompletionStage<Void> sendSignal(RoomId room, String sessionId, byte[] frame) {
    Listener gateway = listener;
    if (gateway != null) {
      gateway.onSignal(room, sessionId, frame);
    }
    return completedFuture(null);
  }

  @Override
  public void listen(Listener gateway) {
    listener = gateway;
  }
}
