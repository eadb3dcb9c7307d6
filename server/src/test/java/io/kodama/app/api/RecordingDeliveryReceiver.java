package io.kodama.app.api;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.delivery.memory.MemoryDelivery;
import io.kodama.core.rest.ApiJson;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Records the notifications that the gateways would have received. Each query includes all that
 * were published before it. Thread-safe.
 */
public final class RecordingDeliveryReceiver implements DeliveryInbox.Receiver {

  private final List<RoomChange> changes = new CopyOnWriteArrayList<>();
  private final List<RoomSignal> signals = new CopyOnWriteArrayList<>();
  private final List<StateChange> states = new CopyOnWriteArrayList<>();
  private final MemoryDelivery delivery;

  RecordingDeliveryReceiver(MemoryDelivery delivery) {
    this.delivery = delivery;
  }

  /** Another thread delivers the hints in order, so a new hint arrives after all earlier ones. */
  private void awaitQueuedHints() {
    delivery
        .sendDirective(delivery.gatewayId(), new ConnectionDirective.Replaced(0))
        .toCompletableFuture()
        .join();
  }

  public List<StateChange> stateChangesOf(UserId user) {
    awaitQueuedHints();
    return states.stream().filter(change -> change.userId().equals(user)).toList();
  }

  public List<RoomChange> changesOf(RoomId room) {
    awaitQueuedHints();
    return changes.stream().filter(change -> change.roomId().equals(room)).toList();
  }

  /** Returns the room's membership changes, without the room updates for the other members. */
  public List<RoomChange> membershipChangesOf(RoomId room) {
    return changesOf(room).stream()
        .filter(change -> !(change instanceof RoomChange.Updated))
        .toList();
  }

  public List<RoomSignal> signalsOf(RoomId room) {
    awaitQueuedHints();
    return signals.stream().filter(signal -> signal.roomId().equals(room)).toList();
  }

  /** Waits for a member's ephemeral frame with this index, which starts at 0. */
  public JsonNode awaitEphemeral(RoomId room, UserId recipient, int index) {
    List<String> frames =
        await().until(() -> ephemeralFrames(room, recipient), all -> all.size() > index);
    return ApiJson.read(frames.get(index).getBytes(StandardCharsets.UTF_8), JsonNode.class);
  }

  private List<String> ephemeralFrames(RoomId room, UserId recipient) {
    return signalsOf(room).stream()
        .filter(RoomSignal.Ephemeral.class::isInstance)
        .map(RoomSignal.Ephemeral.class::cast)
        .filter(signal -> signal.recipient().equals(recipient))
        .map(RoomSignal.Ephemeral::frame)
        .toList();
  }

  @Override
  public void onMessages(List<Message> messages, Instant committedAt) {}

  @Override
  public void onSignal(RoomSignal signal) {
    signals.add(signal);
  }

  @Override
  public CompletionStage<Void> onChange(RoomChange change) {
    changes.add(change);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void onStateChange(StateChange change) {
    states.add(change);
  }

  @Override
  public void onDirective(ConnectionDirective directive) {}

  @Override
  public void onPossibleLoss() {}
}
