package io.kodama.feature.scheduled;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.feature.linkpreviews.MessageImages;
import io.kodama.feature.saved.SavedMessageStore;
import io.kodama.feature.scheduled.DueMessageStore.DueMessage;
import io.kodama.feature.scheduled.DueMessageStore.Transition;
import io.kodama.feature.scheduled.ScheduledMessage.State;
import io.kodama.model.Draft;
import io.kodama.model.DraftRejection;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends due messages through a transactional outbox. A draft that the intake accepts is first saved
 * in its row, unless the user has edited or cancelled the message meanwhile. Only saved drafts are
 * appended to the ingest log, repeatedly until they are stored; the worker drops the duplicates.
 * Any number of processes can therefore run this at once, and pause or crash at any point.
 *
 * <p>A queued draft cannot be withdrawn, so a message never fails while a worker may still store
 * it.
 *
 * @param onChange called with each user whose list of scheduled messages has changed
 */
record ScheduledMessageSender(
    DueMessageStore store,
    SeriesTimer series,
    SeriesHandover handover,
    IntakeCheck intake,
    MessageImages images,
    IngestLog log,
    ScheduledMessageMetrics metrics,
    Consumer<UserId> onChange) {

  static final Job JOB =
      Job.delayed("scheduled-messages", Duration.ofSeconds(1))
          .skipping(TextKey.SKIPPED_SCHEDULED_MESSAGE);

  private static final int BATCH_SIZE = 250;

  /** The time for a worker to store a confirmed draft. It doubles with each append. */
  private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(2);

  /** Limits the delay to 18 hours. */
  private static final int MAX_DOUBLINGS = 15;

  /** The scope within which messages keep their order. */
  private record Member(RoomId room, UserId user) {
    static Member of(DueMessage due) {
      return new Member(due.key().roomId(), due.key().userId());
    }
  }

  /** Returns the due messages. The first call also brings the dates of all series up to date. */
  Backlog backlog(Instant now) {
    series.applyDaysOff();
    return store.backlog(now);
  }

  /** Sends everything that is due. While the ingest log is down, messages stay editable. */
  void runOnce(ItemGuard guard) {
    AtomicInteger changed = new AtomicInteger(1);
    while (changed.getAndSet(0) > 0 && log.isReady()) {
      guard.run(
          store.list(BATCH_SIZE),
          due -> "user " + due.key().userId() + " in room " + due.key().roomId(),
          batch -> changed.addAndGet(send(batch)),
          batch -> apply(batch.stream().map(ScheduledMessageSender::setAside).toList()));
    }
  }

  /** Returns the number of changed rows. */
  private int send(List<DueMessage> batch) {
    // Series go first, because a new occurrence cancels one that an outage has left waiting.
    int advanced =
        batch.stream().filter(DueMessage::isSeries).mapToInt(due -> advance(due) ? 1 : 0).sum();
    List<DueMessage> due = batch.stream().filter(each -> !each.isSeries()).toList();
    Set<MessageKey> stored =
        intake.stores().messages().findStoredKeys(due.stream().map(DueMessage::key).toList());
    List<DueMessage> missing = due.stream().filter(each -> !stored.contains(each.key())).toList();
    List<Transition> sent =
        due.stream().filter(each -> stored.contains(each.key())).map(DueMessage::sent).toList();
    remind(due.stream().filter(DueMessage::isReminder).map(DueMessage::key).toList());
    return advanced + apply(sent).size() + append(missing) + accept(missing);
  }

  /** Takes the next step of a due series, and returns whether a row changed. */
  private boolean advance(DueMessage due) {
    UserId user = due.key().userId();
    boolean changed;
    if (due.deactivated() || due.leftAt() != null) {
      Code reason = due.deactivated() ? Code.DEACTIVATED : Code.NOT_FOUND;
      changed = handover.handOver(user) || !apply(List.of(due.failed(reason.wireName()))).isEmpty();
    } else if (due.message().state() == State.FAILED) {
      changed = handover.announce(due.key().roomId(), user);
    } else {
      changed = series.advance(due.message());
    }
    if (changed) {
      onChange.accept(user);
    }
    return changed;
  }

  /** A user's own message notifies nobody, so a note to self becomes a reminder that is due. */
  private void remind(List<MessageKey> notes) {
    if (!notes.isEmpty()) {
      SavedMessageStore saved = new SavedMessageStore(intake.stores().database());
      intake
          .stores()
          .messages()
          .findStored(notes)
          .forEach(note -> saved.remindAuthor(note, intake.clock().instant()));
    }
  }

  /** A worker may still store a saved draft, so that message is postponed and does not fail. */
  private static Transition setAside(DueMessage due) {
    return due.draft() == null
        ? due.failed(Code.INVALID.wireName())
        : due.appended(Duration.ofDays(1));
  }

  /** Checks the waiting messages and saves their drafts. Returns the number of changed rows. */
  private int accept(List<DueMessage> batch) {
    List<Transition> transitions = new ArrayList<>();
    Map<Long, IntakeCheck.Passed> held = new HashMap<>();
    Set<Member> delayed = new HashSet<>();
    Set<Long> applied = new HashSet<>();
    try {
      for (DueMessage due : batch) {
        if (due.draft() != null || delayed.contains(Member.of(due))) {
          continue;
        }
        switch (check(due)) {
          case IntakeCheck.Passed passed -> {
            held.put(due.message().id(), passed);
            transitions.add(due.accepted(passed.draft()));
          }
          case IntakeCheck.Rejected(ApiException error) ->
              transitions.add(due.failed(error.code().wireName()));
          case IntakeCheck.Undecided() -> delayed.add(Member.of(due));
        }
      }
      apply(transitions).forEach(transition -> applied.add(transition.from().id()));
      return applied.size();
    } finally {
      held.forEach((id, passed) -> passed.settle(applied.contains(id)));
    }
  }

  private IntakeCheck.Result check(DueMessage due) {
    if (due.deactivated()) {
      return new IntakeCheck.Rejected(
          ApiException.of(Code.DEACTIVATED, "The sender is deactivated."));
    }
    if (due.readOnlyBot()) {
      return new IntakeCheck.Rejected(
          ApiException.notAllowed("The bot lacks the write permission."));
    }
    try {
      UserId sender = due.key().userId();
      var submission = ScheduledMessageJson.toSubmission(due.message(), intake.stores().profiles());
      // A message that 0.4.0 scheduled may lack the files of its blocks.
      return intake.check(images.attach(sender, submission), sender);
    } catch (ApiException e) {
      return new IntakeCheck.Rejected(e);
    }
  }

  /** Appends the saved drafts in order. Returns the number of changed rows. */
  private int append(List<DueMessage> batch) {
    List<CompletableFuture<Optional<Transition>>> outcomes = new ArrayList<>();
    Set<Member> delayed = new HashSet<>();
    for (DueMessage due : batch) {
      Draft draft = due.draft();
      if (draft == null || delayed.contains(Member.of(due))) {
        continue;
      }
      CompletableFuture<Receipt> receipt =
          log.append(draft.asScheduled(timestamp(draft, due.leftAt()), due.threadIsUnread()))
              .toCompletableFuture();
      if (receipt.isDone() && receipt.join() instanceof Receipt.Busy) {
        delayed.add(Member.of(due));
      }
      outcomes.add(receipt.thenApply(result -> toTransition(due, result)));
    }
    return apply(outcomes.stream().flatMap(outcome -> outcome.join().stream()).toList()).size();
  }

  /**
   * The intake found the sender in the room, so the message precedes their removal, even if a race
   * or clock skew gave the removal an earlier timestamp. The worker compares the timestamps.
   */
  private static Instant timestamp(Draft draft, @Nullable Instant leftAt) {
    return leftAt != null && leftAt.isBefore(draft.acceptedAt())
        ? leftAt.truncatedTo(ChronoUnit.MILLIS)
        : draft.acceptedAt();
  }

  private static Optional<Transition> toTransition(DueMessage due, Receipt receipt) {
    Duration delay = FIRST_RETRY_DELAY.multipliedBy(1L << Math.min(due.appends(), MAX_DOUBLINGS));
    return switch (receipt) {
      case Receipt.Durable() -> Optional.of(due.appended(delay));
      // Only an embedded server's log reports rejections, and it then holds no other copy.
      case Receipt.Refused(DraftRejection reason) ->
          Optional.of(
              switch (reason) {
                case NOT_MEMBER -> due.appended(delay);
                case UNSTORABLE -> due.failed(Code.INVALID.wireName());
              });
      case Receipt.Busy _ -> Optional.empty();
    };
  }

  private List<Transition> apply(List<Transition> transitions) {
    List<Transition> applied = store.apply(transitions);
    applied.forEach(metrics::record);
    applied.stream()
        .filter(transition -> transition.from().isEditable() || transition.state() == State.FAILED)
        .map(transition -> transition.from().key().userId())
        .distinct()
        .forEach(onChange);
    return applied;
  }
}
