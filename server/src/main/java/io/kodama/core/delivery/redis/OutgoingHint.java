package io.kodama.core.delivery.redis;

import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * An encoded hint that awaits publishing, with its recipients. Exactly one of {@link #onPublished},
 * {@link #onNotSubscribed} and {@link #onFailure} is eventually called.
 */
sealed interface OutgoingHint {

  /** Returns the future that the caller waits for. */
  CompletableFuture<Void> done();

  int bytes();

  /** Returns the rooms whose gateways must be looked up. */
  default Collection<RoomId> rooms() {
    return List.of();
  }

  /** Called with all live gateways before any of them can receive the hint. */
  default void routed(Set<GatewayAddress> live) {}

  /** Adds a gateway's part of the hint to its envelopes. Returns false if there is none. */
  boolean addTo(EnvelopeBuilder envelopes, Route route);

  /** Called when Redis has passed the hint to every affected gateway. */
  default void onPublished() {
    done().complete(null);
  }

  /** Called when a gateway that is considered live is not subscribed. */
  default void onNotSubscribed(GatewayAddress gateway) {
    onFailure(
        new IllegalStateException("gateway " + gateway + " is not subscribed to its channel"));
  }

  /** Called when the hint may not have reached every affected gateway. */
  default void onFailure(Throwable reason) {
    done().completeExceptionally(reason);
  }

  /**
   * A live gateway.
   *
   * @param rooms the requested rooms that it holds
   */
  record Route(GatewayAddress gateway, Set<RoomId> rooms) {}

  /** Committed messages, each for the gateways that hold its room. */
  record Committed(Instant at, List<HintEncoder.MessageRun> runs, CompletableFuture<Void> done)
      implements OutgoingHint {

    @Override
    public int bytes() {
      return runs.stream().mapToInt(run -> run.messages().length()).sum();
    }

    @Override
    public Collection<RoomId> rooms() {
      return runs.stream().map(HintEncoder.MessageRun::room).toList();
    }

    @Override
    public boolean addTo(EnvelopeBuilder envelopes, Route route) {
      List<EncodedBytes> selected =
          runs.stream()
              .filter(run -> route.rooms().contains(run.room()))
              .map(HintEncoder.MessageRun::messages)
              .toList();
      envelopes.add(at, selected);
      return !selected.isEmpty();
    }
  }

  /** An item for the gateways that hold a room. */
  record ToRoom(RoomId room, EncodedBytes item, CompletableFuture<Void> done)
      implements OutgoingHint {

    @Override
    public int bytes() {
      return item.length();
    }

    @Override
    public Collection<RoomId> rooms() {
      return List.of(room);
    }

    @Override
    public boolean addTo(EnvelopeBuilder envelopes, Route route) {
      boolean holds = route.rooms().contains(room);
      if (holds) {
        envelopes.add(item);
      }
      return holds;
    }
  }

  /**
   * An item for every gateway.
   *
   * @param onRouted receives the addresses of these gateways
   * @param done completed by the acknowledgements or their timeout; completed here only if
   *     publishing fails
   */
  record ToAll(
      EncodedBytes item, Consumer<Set<GatewayAddress>> onRouted, CompletableFuture<Void> done)
      implements OutgoingHint {

    @Override
    public int bytes() {
      return item.length();
    }

    @Override
    public void routed(Set<GatewayAddress> live) {
      onRouted.accept(live);
    }

    @Override
    public boolean addTo(EnvelopeBuilder envelopes, Route route) {
      envelopes.add(item);
      return true;
    }

    @Override
    public void onPublished() {}

    @Override
    public void onNotSubscribed(GatewayAddress gateway) {}
  }

  /** An item for every gateway that needs no reply. */
  record Broadcast(EncodedBytes item, CompletableFuture<Void> done) implements OutgoingHint {

    @Override
    public int bytes() {
      return item.length();
    }

    @Override
    public boolean addTo(EnvelopeBuilder envelopes, Route route) {
      envelopes.add(item);
      return true;
    }
  }

  /** An item for one gateway. Dropped if the gateway is gone. */
  record ToOne(GatewayAddress gateway, EncodedBytes item, CompletableFuture<Void> done)
      implements OutgoingHint {

    @Override
    public int bytes() {
      return item.length();
    }

    @Override
    public boolean addTo(EnvelopeBuilder envelopes, Route route) {
      boolean isRecipient = route.gateway().equals(gateway);
      if (isRecipient) {
        envelopes.add(item);
      }
      return isRecipient;
    }
  }
}
