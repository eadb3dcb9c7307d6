package io.kodama.core.worker;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.ingest.IngestBatch.Refused;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessageStore;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.Refusal;
import io.kodama.model.RoomId;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Traces;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs one transaction and its follow-up: stores the drafts of one or more partitions, publishes
 * one delivery hint to each gateway and returns a result per partition. Thread-safe; calls block.
 */
final class Commit {

  /** A duplicate can be anywhere in a batch, but hints must be in each room's order. */
  private static final Comparator<Message> IN_ORDER =
      Comparator.comparing(Message::roomId).thenComparingLong(Message::seq);

  private final MessageStore store;
  private final Delivery delivery;
  private final InstantSource clock;
  private final Metrics metrics;

  Commit(MessageStore store, Delivery delivery, InstantSource clock, Metrics metrics) {
    this.store = store;
    this.delivery = delivery;
    this.clock = clock;
    this.metrics = metrics;
  }

  /**
   * The result for the drafts of one partition.
   *
   * @param refused the drafts that were not stored, with the reason
   * @param told completes when the delivery hint is published, or exceptionally if it is lost
   */
  record Done(List<Refused> refused, CompletionStage<Void> told) {

    /** Returns the result for a draft that the store rejected. */
    static Done refused(Refused refused) {
      return new Done(List.of(refused), CompletableFuture.completedFuture(null));
    }
  }

  /** Commits the drafts of one partition, waiting for locked rooms. */
  Done alone(List<Draft> drafts) {
    long began = System.nanoTime();
    return finish(List.of(drafts), store.append(drafts), began).getFirst();
  }

  /**
   * Commits the drafts of several partitions in one transaction that does not wait for locked
   * rooms. Returns one result per partition.
   */
  List<Done> together(List<List<Draft>> parts) {
    long began = System.nanoTime();
    List<Draft> all = parts.stream().flatMap(List::stream).toList();
    return finish(parts, store.appendUnlessHeld(all), began);
  }

  private List<Done> finish(List<List<Draft>> parts, List<AppendOutcome> outcomes, long began) {
    Instant committedAt = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    List<Message> messages = new ArrayList<>(outcomes.size());
    Map<RoomId, Long> revs = new HashMap<>(0);
    int stored = 0;
    Traces traces = metrics.traces();
    for (AppendOutcome outcome : outcomes) {
      switch (outcome) {
        case AppendOutcome.Stored(Message message, long rev) -> {
          stored++;
          messages.add(message);
          if (rev > 0) {
            revs.merge(message.roomId(), rev, Math::max);
          }
          metrics.ackToCommit(Duration.between(message.timestamp(), committedAt));
          traces.committed(
              message.clientId(),
              message.timestamp(),
              committedAt,
              began,
              message.roomId(),
              message.seq());
        }
        // publish again: the worker that committed it may have crashed before publishing
        case AppendOutcome.Duplicate(Message message) -> messages.add(message);
        case AppendOutcome.NotMember _ -> {}
      }
    }
    metrics.committed(
        outcomes.size(),
        stored,
        messages.size() - stored,
        Duration.ofNanos(System.nanoTime() - began));
    CompletionStage<Void> told = tell(messages, revs, committedAt);
    List<Done> answers = new ArrayList<>(parts.size());
    int from = 0;
    for (List<Draft> part : parts) {
      int to = from + part.size();
      answers.add(new Done(refused(outcomes.subList(from, to)), told));
      from = to;
    }
    return answers;
  }

  /**
   * Publishes the delivery hint.
   *
   * @param revs the room revisions that replies caused; their signals are not awaited
   */
  private CompletionStage<Void> tell(
      List<Message> messages, Map<RoomId, Long> revs, Instant committedAt) {
    if (messages.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    messages.sort(IN_ORDER);
    try {
      CompletionStage<Void> told = delivery.committed(messages, committedAt);
      revs.forEach((room, rev) -> delivery.signal(new RoomSignal.Changed(room, rev)));
      return told;
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static List<Refused> refused(List<AppendOutcome> outcomes) {
    List<Refused> refused = new ArrayList<>(0);
    for (AppendOutcome outcome : outcomes) {
      if (outcome instanceof AppendOutcome.NotMember(Draft draft)) {
        refused.add(new Refused(draft, Refusal.NOT_MEMBER, "not a member when it was accepted"));
      }
    }
    return refused;
  }
}
