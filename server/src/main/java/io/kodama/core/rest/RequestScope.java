package io.kodama.core.rest;

import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Permit;
import io.kodama.platform.capacity.Requester;
import org.jspecify.annotations.Nullable;

/** The owner of a request, and the slot that the request holds. Confined to its request thread. */
public final class RequestScope extends Requester implements AutoCloseable {

  private final RequestExchange exchange;
  private final Object owner;
  private @Nullable Cancellation cancellation;
  private @Nullable Permit slot;

  RequestScope(RequestExchange exchange, Caller caller) {
    this.exchange = exchange;
    this.owner = ApiRequest.ownerOf(caller, exchange.address());
  }

  /**
   * Releases the slot of the current request, if any, and waits for a permit of another share. A
   * handler that authenticates its caller itself uses this, so that one caller's excess never
   * blocks the other clients at the same address.
   */
  public static Permit moveTo(FairShare share, Object owner) {
    if (current() instanceof RequestScope scope) {
      scope.close();
    }
    return share.acquire(owner);
  }

  @Override
  public Object owner() {
    return owner;
  }

  @Override
  public Cancellation cancellation() {
    if (cancellation == null) {
      cancellation = exchange.cancelOnClose();
    }
    return cancellation;
  }

  /** Replaces the request's slot. If none is free, waits while the client stays connected. */
  void enter(FairShare pool) {
    close();
    Permit free = pool.poll(owner);
    slot = free != null ? free : call(() -> pool.acquire(owner));
  }

  /** Releases the slot. */
  @Override
  public void close() {
    if (slot != null) {
      slot.close();
    }
  }
}
