package io.kodama.core.delivery.redis;

import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * An encoded hint that awaits publishing, with its recipients. Exactly one of {@link #published},
 * {@link #unheard} and {@link #failed} is eventually called.
 */
sealed interface Outgoing {

  /** Returns the future that the caller waits for. */
  CompletableFuture<Void> done();

  int bytes();

  /** Returns the rooms whose gateways must be looked up. */
  default Collection<RoomId> rooms() {
    return List.of();
  }

  /** Called with all live gateways before any of them can receive the hint. */
  default void routed(Set<Address> live) {}

  /** Adds a gateway's part of the hint to its envelopes. Returns false if there is none. */
  boolean fill(Envelopes envelopes, Route route);

  /** Called when Redis has passed the hint to every affected gateway. */
  default void published() {
    done().complete(null);
  }

  /** Called when a gateway that is considered live is not subscribed. */
  default void unheard(Address gateway) {
    failed(new IllegalStateException("gateway " + gateway + " does not listen to its channel"));
  }

  /** Called when the hint may not have reached every affected gateway. */
  default void failed(Throwable reason) {
    done().completeExceptionally(reason);
  }

  /**
   * A live gateway.
   *
   * @param rooms the requested rooms that it holds
   */
  record Route(Address gateway, Set<RoomId> rooms) {}

  /** Committed messages, each for the gateways that hold its room. */
  record Committed(Instant at, List<Encoding.Run> runs, CompletableFuture<Void> done)
      implements Outgoing {

    @Override
    public int bytes() {
      return runs.stream().mapToInt(run -> run.messages().length()).sum();
    }

    @Override
    public Collection<RoomId> rooms() {
      return runs.stream().map(Encoding.Run::room).toList();
    }

    @Override
    public boolean fill(Envelopes envelopes, Route route) {
      List<Encoded> wanted =
          runs.stream()
              .filter(run -> route.rooms().contains(run.room()))
              .map(Encoding.Run::messages)
              .toList();
      envelopes.add(at, wanted);
      return !wanted.isEmpty();
    }
  }

  /** An item for the gateways that hold a room. */
  record ToRoom(RoomId room, Encoded item, CompletableFuture<Void> done) implements Outgoing {

    @Override
    public int bytes() {
      return item.length();
    }

    @Override
    public Collection<RoomId> rooms() {
      return List.of(room);
    }

    @Override
    public boolean fill(Envelopes envelopes, Route route) {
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
  record ToAll(Encoded item, Consumer<Set<Address>> onRouted, CompletableFuture<Void> done)
      implements Outgoing {

    @Override
    public int bytes() {
      return item.length();
    }

    @Override
    public void routed(Set<Address> live) {
      onRouted.accept(live);
    }

    @Override
    public boolean fill(Envelopes envelopes, Route route) {
      envelopes.add(item);
      return true;
    }

    @Override
    public void published() {}

    @Override
    public void unheard(Address gateway) {}
  }

  /** An item for every gateway that needs no reply. */
  record Broadcast(Encoded item, CompletableFuture<Void> done) implements Outgoing {

    @Override
    public int bytes() {
      return item.length();
    }

    @Override
    public boolean fill(Envelopes envelopes, Route route) {
      envelopes.add(item);
      return true;
    }
  }

  /** An item for one gateway. Dropped if the gateway is gone. */
  record ToOne(Address gateway, Encoded item, CompletableFuture<Void> done) implements Outgoing {

    @Override
    public int bytes() {
      return item.length();
    }

    @Override
    public boolean fill(Envelopes envelopes, Route route) {
      boolean isMeant = route.gateway().equals(gateway);
      if (isMeant) {
        envelopes.add(item);
      }
      return isMeant;
    }
  }
}
