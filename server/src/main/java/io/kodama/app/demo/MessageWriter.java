package io.kodama.app.demo;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Appends messages to one room in batches and reads them back. It writes to the ingest log
 * directly, because the demo's messages have past timestamps. Not thread-safe.
 */
final class MessageWriter {

  private static final int MAX_ATTEMPTS = 10;
  private static final int PAGE_SIZE = 200;
  private static final Duration STORE_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final IngestLog ingest;
  private final MessageStore messages;
  private final RoomId room;
  private final List<Draft> pending = new ArrayList<>();
  private final Map<MessageKey, Long> seqs = new HashMap<>();
  private long lastReadSeq;

  MessageWriter(IngestLog ingest, MessageStore messages, RoomId room) {
    this.ingest = ingest;
    this.messages = messages;
    this.room = room;
  }

  /** Queues a draft until {@link #awaitSeq} needs a message that is not stored yet. */
  void add(Draft draft) {
    pending.add(draft);
  }

  /** Returns the sequence number of a queued or stored message, waiting until it is stored. */
  long awaitSeq(MessageKey key) throws StartupException {
    if (!seqs.containsKey(key)) {
      flush();
    }
    long deadline = System.nanoTime() + STORE_TIMEOUT.toNanos();
    while (!seqs.containsKey(key)) {
      if (System.nanoTime() - deadline > 0) {
        throw new StartupException(
            "The demo messages were not stored in time. Check that a worker is running, then start again with --demo.");
      }
      if (!readNextPage()) {
        StartupException.pause(POLL_INTERVAL);
      }
    }
    return seqs.get(key);
  }

  /** Returns false if there are no new messages. */
  private boolean readNextPage() {
    List<Message> page =
        messages
            .readPage(room, new PageRange.After(lastReadSeq), PAGE_SIZE, RoomHead.START)
            .messages();
    for (Message message : page) {
      seqs.put(MessageKey.of(message), message.seq());
      lastReadSeq = message.seq();
    }
    return !page.isEmpty();
  }

  private void flush() throws StartupException {
    for (int attempt = 0; !pending.isEmpty(); attempt++) {
      if (attempt == MAX_ATTEMPTS) {
        throw new StartupException(
            "The server is too busy to accept the demo messages. Start it again with --demo.");
      }
      appendPending();
    }
  }

  /** Appends all queued drafts at once. Drafts that must be retried stay queued. */
  private void appendPending() throws StartupException {
    List<Draft> batch = List.copyOf(pending);
    pending.clear();
    List<CompletableFuture<Receipt>> receipts =
        batch.stream().map(draft -> ingest.append(draft).toCompletableFuture()).toList();
    Duration delay = Duration.ZERO;
    for (int i = 0; i < batch.size(); i++) {
      // The ingest log completes every receipt normally within its own timeout.
      switch (receipts.get(i).join()) {
        case Receipt.Durable() -> {}
        case Receipt.Busy(Duration retryAfter) -> {
          pending.add(batch.get(i));
          delay = retryAfter;
        }
        case Receipt.Refused refused ->
            throw new StartupException(
                "The server rejected a demo message (%s). Use --demo with an empty data directory."
                    .formatted(refused.reason()));
      }
    }
    StartupException.pause(delay);
  }
}
