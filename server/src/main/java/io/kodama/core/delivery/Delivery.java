package io.kodama.core.delivery;

import io.kodama.model.Message;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The publishing side of delivery. Thread-safe and non-blocking. A stage that completes
 * exceptionally means that the hint may be lost. That is not a user-facing error, because receivers
 * close gaps themselves. A stage completes immediately if no gateway is affected.
 */
public interface Delivery extends AutoCloseable {

  /**
   * Publishes committed messages to every gateway that holds a member of their rooms, with one
   * publish per gateway. Messages must be in ascending {@code seq} order within each room. Call
   * only after the commit. It may be called again with the same messages.
   */
  CompletionStage<Void> publishMessages(List<Message> messages, Instant committedAt);

  /** Publishes an ephemeral signal to every gateway that holds a member of the room. */
  CompletionStage<Void> publishSignal(RoomSignal signal);

  /**
   * Publishes read and typing signals of this process's gateway, which receives them at once. Other
   * gateways may receive them half a second later, after later hints of other kinds. Failures are
   * ignored.
   */
  default void publishActivity(List<RoomSignal> signals) {
    signals.forEach(this::publishSignal);
  }

  /**
   * Publishes a change of rooms or members to every live gateway. Completes when all have applied
   * it, so that a removed member can no longer send or receive, or after two seconds if one does
   * not respond. A gateway that is gone never causes a failure.
   */
  CompletionStage<Void> publishChange(RoomChange change);

  /** Publishes a change of a user's private state to every live gateway. */
  CompletionStage<Void> publishStateChange(StateChange change);

  /** Sends a directive to one gateway about one of its connections. */
  CompletionStage<Void> sendDirective(String gatewayId, ConnectionDirective directive);

  @Override
  void close();
}
