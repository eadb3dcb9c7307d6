package io.kodama.platform.capacity;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A client that stays until its cancellation is cancelled. */
public final class TestRequester extends Requester {
  private final Object owner;
  private final Cancellation cancellation = new Cancellation();

  public TestRequester(Object owner) {
    this.owner = owner;
  }

  /** Runs work for this client on a new thread. */
  public <T> CompletableFuture<T> start(Supplier<T> work) {
    return CompletableFuture.supplyAsync(() -> call(work), Thread::startVirtualThread);
  }

  @Override
  public Object owner() {
    return owner;
  }

  @Override
  public Cancellation cancellation() {
    return cancellation;
  }
}
