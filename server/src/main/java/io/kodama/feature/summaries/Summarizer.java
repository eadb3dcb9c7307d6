package io.kodama.feature.summaries;

import io.kodama.feature.models.ModelException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Advances a summary as far as the cached answers allow, and starts the next model calls. It never
 * waits and keeps no state, so a summary stops when its reader stops repeating the request.
 *
 * @param answers returns the cached answer for a part, or starts its model call
 */
record Summarizer(Splitter splitter, Function<List<Entry>, CompletableFuture<Answer>> answers) {

  /** The calls that one summary has running or queued. */
  static final int MAX_CALLS = 2;

  sealed interface Progress {}

  record Done(List<Point> points) implements Progress {}

  record Pending(List<CompletableFuture<Answer>> calls, int percent) implements Progress {}

  /**
   * @throws java.util.concurrent.CompletionException if a call has failed
   * @throws ModelException if the model's context is too small for even a short text
   */
  Progress advance(List<Entry> messages) {
    List<List<Entry>> parts = splitter.split(messages);
    Round round = new Round(parts);
    int percent = 100 * round.answeredParts / (parts.size() + 1);
    int maxParts = round.answerCount / 2;
    while (round.calls.isEmpty() && round.answerCount > 1) {
      parts = splitter.split(round.points.stream().map(Entry::of).toList());
      if (parts.size() > maxParts) {
        break; // The context is too small to combine the points, so the summary has them all.
      }
      maxParts = parts.size() / 2;
      round = new Round(parts);
    }
    return round.calls.isEmpty()
        ? new Done(round.points.stream().map(KnownAddresses.in(messages)::restrict).toList())
        : new Pending(round.calls, percent);
  }

  /** The answers for one level of parts. */
  private final class Round {
    final List<Point> points = new ArrayList<>();
    final List<CompletableFuture<Answer>> calls = new ArrayList<>();
    int answerCount;
    int answeredParts;

    Round(List<List<Entry>> parts) {
      for (List<Entry> part : parts) {
        collect(part);
        answeredParts += calls.isEmpty() ? 1 : 0;
      }
    }

    private void collect(List<Entry> part) {
      if (calls.size() == MAX_CALLS) {
        return;
      }
      CompletableFuture<Answer> call = answers.apply(part);
      if (!call.isDone() || call.isCancelled()) {
        calls.add(call);
        return;
      }
      switch (call.join()) {
        case Answer.Points(var found) -> {
          points.addAll(found);
          answerCount++;
        }
        case Answer.TooLong _ -> {
          List<List<Entry>> halves = Splitter.halves(part);
          if (halves.isEmpty()) {
            throw new ModelException(
                ModelException.Reason.TOO_LONG, "The model's context is too small for a summary.");
          }
          halves.forEach(this::collect);
        }
      }
    }
  }
}
