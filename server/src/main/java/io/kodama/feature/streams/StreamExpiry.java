package io.kodama.feature.streams;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.live.StreamBuffers;
import io.kodama.core.live.StreamBuffers.Snapshot;
import io.kodama.core.live.StreamBuffers.StreamKey;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.model.Message;
import io.kodama.platform.jobs.ItemGuard;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/**
 * Ends abandoned streams with their text so far. Every API process runs it, and only the first to
 * end a stream changes the message. The bot need not be a member any longer.
 */
record StreamExpiry(
    StreamStore store,
    StreamBuffers buffers,
    StreamText texts,
    RoomChangePublisher publisher,
    Duration idleTimeout,
    InstantSource clock) {

  /** Ends the idle streams. Returns whether any was open. */
  boolean runOnce(ItemGuard guard) {
    List<StreamKey> open = store.listOpen();
    guard.forEach(open, key -> "message " + key.roomId() + "/" + key.seq(), this::endIfIdle);
    return !open.isEmpty();
  }

  private void endIfIdle(StreamKey key) {
    Instant deadline = clock.instant().minus(idleTimeout);
    if (buffers.read(key, 0).orElse(Snapshot.EMPTY).appendedAt().isBefore(deadline)) {
      store
          .find(key)
          .filter(message -> message.timestamp().isBefore(deadline))
          .ifPresent(this::interrupt);
    }
  }

  /** Saves the texts that a shutdown would lose. Without any, it does not use the database. */
  void interruptLocal() {
    List<StreamKey> local = buffers.listLocal();
    if (!local.isEmpty()) {
      store.listOpen().stream()
          .filter(local::contains)
          .forEach(key -> store.find(key).ifPresent(this::interrupt));
    }
  }

  /** Stores the text so far and marks the message as interrupted. */
  void interrupt(Message placeholder) {
    StreamKey key = StreamKey.of(placeholder);
    String text = texts.visiblePart(buffers.seal(key).orElse(Snapshot.EMPTY).tail());
    // The store rejects a text that is blank or mentions more members than the bot may.
    for (String content : List.of(text, text.replaceAll("\\B@", ""), StreamText.NO_TEXT)) {
      if (commit(placeholder, content) instanceof Outcome.Done(Message ended)) {
        publisher.publishSignal(
            new RoomSignal.MessagesChanged(key.roomId(), ended.revision().rev()));
        break;
      }
    }
    buffers.remove(key);
  }

  private Outcome commit(Message placeholder, String text) {
    String content =
        text.isEmpty() || texts.hasBlockedWord().test(text) ? StreamText.NO_TEXT : text;
    ChangeRequest request =
        new ChangeRequest(
            placeholder.roomId(),
            placeholder.seq(),
            placeholder.userId(),
            new Change.FinishStream(content, List.of(), null, null, true),
            false,
            Instant.EPOCH,
            clock.instant());
    return store.stores().changes().apply(List.of(request)).getFirst();
  }
}
