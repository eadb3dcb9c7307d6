package io.kodama.core.delivery.redis;

import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * What waits to be published, encoded, and who is to get it. Exactly one of {@link #published},
 * {@link #unheard} and {@link #failed} is called in the end.
 */
sealed interface Outgoing {

  /** What the caller waits for. */
  CompletableFuture<Void> done();

  int bytes();

  /** The rooms whose gateways have to be known. */
  default Collection<RoomId> rooms() {
    return List.of();
  }

  /** Called with all live gateways before the first of them can get it. */
  default void routed(Set<Address> live) {}

  /** Puts into a gateway's envelopes what it is to get; false when that is nothing. */
  boolean fill(Envelopes envelopes, Route route);

  /** Redis has handed it to every gateway concerned. */
  default void published() {
    done().complete(null);
  }

  /** A gateway that counts as live does not listen. */
  default void unheard(Address gateway) {
    failed(new IllegalStateException("gateway " + gateway + " does not listen to its channel"));
  }

  /** It is not known to have reached every gateway concerned. */
  default void failed(Throwable reason) {
    done().completeExceptionally(reason);
  }

  /**
   * A live gateway.
   *
   * @param rooms those it holds, among the ones that were asked for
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
   * @param onRouted hears which gateways these are
   * @param done completed by the replies, or when there is none in time; here only when it cannot
   *     be published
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

  /** An item for one gateway, or for nobody when it is gone. */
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
