package io.kodama.feature.translations;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.postgres.StoredMessages;
import io.kodama.feature.models.ChatModel;
import io.kodama.feature.models.ModelException;
import io.kodama.feature.models.ModelResults;
import io.kodama.feature.models.Models;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.http.ErrorReason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Translates the messages of one request. Access and the messages are checked at the start, before
 * each model call, and after waiting, because both can change while work is queued.
 */
record TranslationBatch(
    Models models,
    ModelResults<TextResult> results,
    StoredMessages stored,
    InstantSource clock,
    ApiRequest request,
    RoomId room,
    TargetLanguage target) {

  /** A call that starts this soon after the request's own check needs no further queries. */
  static final Duration CHECK_LIFETIME = Duration.ofMillis(100);

  List<TranslationView> translate(Collection<Long> seqs) {
    Instant checkedAt = clock.instant();
    ChatModel model = models.chat(request, room);
    List<Message> messages = read(seqs);
    Map<SourceText, CompletableFuture<TextResult>> started = new HashMap<>();
    for (Message message : messages) {
      for (SourceText text : SourceText.of(message)) {
        Runnable check =
            () -> ModelResults.cancelUnless(() -> isCurrent(message.seq(), text, checkedAt));
        started.computeIfAbsent(
            text, _ -> results.getIfKnown(keyOf(text)).orElseGet(() -> start(model, text, check)));
      }
    }
    boolean waits = !started.values().stream().allMatch(Future::isDone);
    results.awaitBriefly(started.values());
    if (waits) {
      var _ = models.chat(request, room);
      messages = read(seqs);
    }
    return messages.stream().map(message -> view(message, started, waits)).toList();
  }

  private List<Message> read(Collection<Long> seqs) {
    List<MessagePosition> positions =
        seqs.stream().map(seq -> new MessagePosition(room, seq)).toList();
    return stored.readAt(positions, MessageFields.CLIENT).values().stream()
        .filter(message -> !message.isDeleted() && !message.extras().streaming())
        .map(request.viewer()::restrict)
        .sorted(Comparator.comparingLong(Message::seq))
        .toList();
  }

  private List<?> keyOf(SourceText source) {
    return List.of(room, target.tag(), source.text(), source.mentions());
  }

  private CompletableFuture<TextResult> start(ChatModel model, SourceText source, Runnable check) {
    MaskedText masked = new MaskedText(source.text(), source.mentions());
    if (!target.mayDifferFrom(masked.text())) {
      return CompletableFuture.completedFuture(new TextResult.Unchanged());
    }
    try {
      return results.get(
          request.userId(),
          keyOf(source),
          () -> TextTranslator.translate(masked, target, model, check));
    } catch (ApiException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private boolean isCurrent(long seq, SourceText source, Instant checkedAt) {
    if (Duration.between(checkedAt, clock.instant()).abs().compareTo(CHECK_LIFETIME) < 0) {
      return true;
    }
    var _ = models.chat(request, room);
    return read(List.of(seq)).stream().anyMatch(now -> SourceText.of(now).contains(source));
  }

  /**
   * @param waited whether the request had unfinished work, which may be what fills the queue
   */
  private TranslationView view(
      Message message, Map<SourceText, CompletableFuture<TextResult>> started, boolean waited) {
    List<SourceText> texts = SourceText.of(message);
    if (!started.keySet().containsAll(texts)) {
      return TranslationView.pending(message); // edited in the meantime
    }
    List<CompletableFuture<TextResult>> futures = texts.stream().map(started::get).toList();
    boolean isPending = false;
    for (CompletableFuture<TextResult> future : futures) {
      if (!future.isDone() || future.isCancelled()) {
        isPending = true;
      } else if (future.isCompletedExceptionally()) {
        switch (future.exceptionNow()) {
          case ApiException e when waited && e.reason() == ErrorReason.MODEL_BUSY ->
              isPending = true;
          case ApiException e -> {
            return TranslationView.failed(message, e);
          }
          case ModelException e -> {
            return TranslationView.failed(message, e.toApiException());
          }
          case RuntimeException e -> throw e;
          case Throwable e -> throw new IllegalStateException("failed to translate a message", e);
        }
      }
    }
    return isPending
        ? TranslationView.pending(message)
        : TranslationView.of(message, futures.stream().map(Future::resultNow).toList());
  }
}
