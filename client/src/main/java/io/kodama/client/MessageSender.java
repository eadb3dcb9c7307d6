package io.kodama.client;

import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.ServerFrame;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each outgoing message in the {@link OutboxStore} and the {@link Outbox} until the server
 * acks or permanently rejects it, and then completes its future. Thread-safe.
 */
final class MessageSender {

  private final OutboundLock lock;

  /** Guards the store so that its order matches the outbox. Acquired before {@link #lock}. */
  private final ReentrantLock storeLock = new ReentrantLock();

  private final OutboxStore store;
  private final Outbox outbox;

  /**
   * Loads the stored messages. Their acks are not reported, because their callers no longer exist.
   */
  MessageSender(OutboundLock lock, Outbox outbox, OutboxStore store) {
    this.lock = lock;
    this.outbox = outbox;
    this.store = store;
    store.loadPosts().forEach(outbox::addLoaded);
  }

  /**
   * Stores and queues a message. The stage completes when the server acks or permanently rejects
   * it.
   */
  CompletionStage<Ack> send(NewPost message) {
    storeLock.lock();
    try {
      return lock.read(() -> findOutcome(message))
          .orElseGet(() -> storeAndEnqueue(message))
          .minimalCompletionStage();
    } finally {
      storeLock.unlock();
    }
  }

  /** Returns the outcome of a message that is already queued or cannot be queued. */
  private Optional<CompletableFuture<Ack>> findOutcome(NewPost message) {
    KodamaException stopReason = lock.stopReason();
    if (stopReason != null) {
      return Optional.of(CompletableFuture.failedFuture(stopReason));
    }
    Outbox.Entry existing = outbox.find(message.clientId());
    if (existing != null) {
      return Optional.of(existing.future());
    }
    if (outbox.isFull()) {
      return Optional.of(
          CompletableFuture.failedFuture(
              new OutboxFullException(
                  "The outbox is full: " + outbox.size() + " messages are waiting for an ack")));
    }
    return Optional.empty();
  }

  private CompletableFuture<Ack> storeAndEnqueue(NewPost message) {
    try {
      store.addPost(message);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
    return lock.updateAndGet(
        () -> {
          KodamaException stopReason = lock.stopReason();
          if (stopReason != null) {
            return CompletableFuture.failedFuture(stopReason);
          }
          CompletableFuture<Ack> future = new CompletableFuture<>();
          outbox.add(message, future);
          return future;
        });
  }

  /** Returns the number of unacked messages. */
  int pending() {
    return lock.read(outbox::size);
  }

  void onAck(UUID clientId, @Nullable Instant timestamp) {
    Outbox.Entry entry = removeFromOutbox(clientId);
    if (entry != null) {
      try {
        removeFromStore(clientId);
      } finally {
        entry.future().complete(new Ack(clientId, timestamp));
      }
    }
  }

  /**
   * Handles the server's rejection of a message.
   *
   * @return false if no caller receives the failure, because the message was sent in a previous run
   */
  boolean onRejected(UUID clientId, ServerFrame.Refusal rejection, @Nullable String reason) {
    if (rejection.code().temporary()) {
      boolean allRooms = rejection.code() == ErrorCode.RATE_LIMITED;
      Duration delay = Rejections.retryAfter(rejection);
      lock.update(() -> outbox.postpone(clientId, delay, allRooms, System.nanoTime()));
      return true;
    }
    Outbox.Entry entry = removeFromOutbox(clientId);
    if (entry == null) {
      return true;
    }
    try {
      removeFromStore(clientId);
    } finally {
      entry.future().completeExceptionally(Rejections.toException(rejection, reason));
    }
    return !entry.loaded();
  }

  /** Fails all unacked messages, which remain in the store, and closes the store. */
  void stop(KodamaException reason) {
    List<Outbox.Entry> left = lock.updateAndGet(outbox::clear);
    storeLock.lock();
    try {
      store.close();
    } finally {
      storeLock.unlock();
      left.forEach(entry -> entry.future().completeExceptionally(reason));
    }
  }

  private Outbox.@Nullable Entry removeFromOutbox(UUID clientId) {
    return lock.updateAndGet(() -> outbox.remove(clientId));
  }

  private void removeFromStore(UUID clientId) {
    storeLock.lock();
    try {
      store.remove(clientId);
    } finally {
      storeLock.unlock();
    }
  }
}
