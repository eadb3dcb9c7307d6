package io.kodama.core.worker;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.ingest.IngestBatch.RejectedDraft;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessageStore;
import io.kodama.model.Draft;
import io.kodama.model.DraftRejection;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.telemetry.MessageTracer;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs one transaction and its follow-up: stores the drafts of one or more partitions, publishes
 * one delivery hint to each gateway and returns a result per partition. Thread-safe; calls block.
 */
record BatchCommitter(MessageStore store, Delivery delivery, InstantSource clock, Metrics metrics) {

  /** A duplicate can be anywhere in a batch, but hints must be in each room's order. */
  private static final Comparator<Message> ROOM_ORDER =
      Comparator.comparing(Message::roomId).thenComparingLong(Message::seq);

  /**
   * The result for the drafts of one partition.
   *
   * @param rejected the drafts that were not stored, with the reason
   * @param published completes when the delivery hint is published, or exceptionally if it is lost
   */
  record Result(List<RejectedDraft> rejected, CompletionStage<Void> published) {

    /** Returns the result for a draft that the store rejected. */
    static Result ofRejected(RejectedDraft rejected) {
      return new Result(List.of(rejected), CompletableFuture.completedFuture(null));
    }
  }

  /** Commits the drafts of one partition, waiting for locked rooms. */
  Result commitAlone(List<Draft> drafts) {
    long startNanos = System.nanoTime();
    return finish(List.of(drafts), store.append(drafts), startNanos).getFirst();
  }

  /**
   * Commits the drafts of several partitions in one transaction that does not wait for locked
   * rooms. Returns one result per partition.
   */
  List<Result> commitTogether(List<List<Draft>> parts) {
    long startNanos = System.nanoTime();
    List<Draft> all = parts.stream().flatMap(List::stream).toList();
    return finish(parts, store.appendUnlessLocked(all), startNanos);
  }

  private List<Result> finish(
      List<List<Draft>> parts, List<AppendOutcome> outcomes, long startNanos) {
    Instant committedAt = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    List<Message> messages = new ArrayList<>(outcomes.size());
    Map<RoomId, Long> revs = new HashMap<>(0);
    Set<StateChange> threadChanges = new HashSet<>(0);
    int stored = 0;
    MessageTracer tracer = metrics.traces();
    for (AppendOutcome outcome : outcomes) {
      switch (outcome) {
        case AppendOutcome.Stored(Message message, long rev, Set<UserId> followers) -> {
          stored++;
          messages.add(message);
          addThreadChanges(threadChanges, message.roomId(), followers);
          if (rev > 0) {
            revs.merge(message.roomId(), rev, Math::max);
          }
          metrics.recordAckToCommit(Duration.between(message.timestamp(), committedAt));
          tracer.recordCommit(
              message.clientId(),
              message.timestamp(),
              committedAt,
              startNanos,
              message.roomId(),
              message.seq());
        }
        // publish again: the worker that committed it may have crashed before publishing
        case AppendOutcome.Duplicate(Message message, Set<UserId> followers) -> {
          messages.add(message);
          addThreadChanges(threadChanges, message.roomId(), followers);
        }
        case AppendOutcome.NotMember _ -> {}
      }
    }
    metrics.recordCommit(
        outcomes.size(),
        stored,
        messages.size() - stored,
        Duration.ofNanos(System.nanoTime() - startNanos));
    CompletionStage<Void> published = publish(messages, revs, threadChanges, committedAt);
    List<Result> results = new ArrayList<>(parts.size());
    int from = 0;
    for (List<Draft> part : parts) {
      int to = from + part.size();
      results.add(new Result(refused(outcomes.subList(from, to)), published));
      from = to;
    }
    return results;
  }

  private static void addThreadChanges(
      Set<StateChange> changes, RoomId room, Set<UserId> followers) {
    for (UserId follower : followers) {
      changes.add(new StateChange(follower, StateChange.Topic.THREADS, room));
    }
  }

  /**
   * Publishes the delivery hint.
   *
   * @param revs the room revisions that replies caused; their signals are not awaited
   * @param threadChanges one per follower and room with new replies; they are not awaited either
   */
  private CompletionStage<Void> publish(
      List<Message> messages,
      Map<RoomId, Long> revs,
      Set<StateChange> threadChanges,
      Instant committedAt) {
    if (messages.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    messages.sort(ROOM_ORDER);
    try {
      CompletionStage<Void> published = delivery.publishMessages(messages, committedAt);
      revs.forEach(
          (room, rev) -> delivery.publishSignal(new RoomSignal.MessagesChanged(room, rev)));
      threadChanges.forEach(delivery::publishStateChange);
      return published;
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static List<RejectedDraft> refused(List<AppendOutcome> outcomes) {
    List<RejectedDraft> rejected = new ArrayList<>(0);
    for (AppendOutcome outcome : outcomes) {
      if (outcome instanceof AppendOutcome.NotMember(Draft draft)) {
        rejected.add(
            new RejectedDraft(
                draft,
                DraftRejection.NOT_MEMBER,
                "the sender was not a member when the message was accepted"));
      }
    }
    return rejected;
  }
}
