package io.kodama.feature.scheduled;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.MessageSubmitter;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.SubmissionOutcome;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.feature.scheduled.DueMessageStore.DueMessage;
import io.kodama.feature.scheduled.DueMessageStore.Transition;
import io.kodama.feature.scheduled.ScheduledMessage.State;
import io.kodama.model.Draft;
import io.kodama.model.DraftRejection;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Sends due messages through a transactional outbox. A draft that the intake accepts is first saved
 * in its row, unless the user has edited or cancelled the message meanwhile. Only saved drafts are
 * appended to the ingest log, repeatedly until they are stored; the worker drops the duplicates.
 * Any number of processes can therefore run this at once, and pause or crash at any point.
 *
 * @param onChange called with each user whose list of scheduled messages has changed
 */
record ScheduledMessageSender(
    DueMessageStore store,
    CoreStores stores,
    IntakeCheck intake,
    IngestLog log,
    Consumer<UserId> onChange) {

  private static final int BATCH_SIZE = 250;

  /** The time for a worker to store a confirmed draft. It doubles with each append. */
  private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(2);

  /** A draft that is missing after this many appends (36 hours) counts as dead-lettered. */
  static final int MAX_APPENDS = 16;

  /** The scope within which messages keep their order. */
  private record Member(RoomId room, UserId user) {
    static Member of(DueMessage due) {
      return new Member(due.key().roomId(), due.key().userId());
    }
  }

  /** Sends everything that is due. While the ingest log is down, messages stay editable. */
  void runOnce() {
    boolean progressed = true;
    while (progressed && log.isReady()) {
      List<DueMessage> due = store.list(BATCH_SIZE);
      Set<MessageKey> stored =
          stores.messages().findStoredKeys(due.stream().map(DueMessage::key).toList());
      List<DueMessage> missing = due.stream().filter(each -> !stored.contains(each.key())).toList();
      int changed =
          apply(
                  due.stream()
                      .filter(each -> stored.contains(each.key()))
                      .map(DueMessage::sent)
                      .toList())
              .size();
      changed += append(missing);
      changed += accept(missing);
      progressed = changed > 0;
    }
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
      return intake.check(
          ScheduledMessageJson.toSubmission(due.message(), null, stores.profiles()),
          due.key().userId());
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
          inferRejection(due, draft)
              .map(
                  reason -> CompletableFuture.<Receipt>completedFuture(new Receipt.Refused(reason)))
              .orElseGet(() -> log.append(draft).toCompletableFuture());
      if (receipt.isDone() && receipt.join() instanceof Receipt.Busy) {
        delayed.add(Member.of(due));
      }
      outcomes.add(receipt.thenApply(result -> toTransition(due, result)));
    }
    return apply(outcomes.stream().flatMap(outcome -> outcome.join().stream()).toList()).size();
  }

  /** A cluster's log confirms a draft before the worker checks it, and reports no rejection. */
  private static Optional<DraftRejection> inferRejection(DueMessage due, Draft draft) {
    if (due.leftAt() != null && due.leftAt().isBefore(draft.acceptedAt())) {
      return Optional.of(DraftRejection.NOT_MEMBER);
    }
    return due.appends() < MAX_APPENDS ? Optional.empty() : Optional.of(DraftRejection.UNSTORABLE);
  }

  private static Optional<Transition> toTransition(DueMessage due, Receipt receipt) {
    return switch (receipt) {
      case Receipt.Durable() ->
          Optional.of(due.appended(FIRST_RETRY_DELAY.multipliedBy(1L << due.appends())));
      case Receipt.Refused(DraftRejection reason) ->
          Optional.of(
              due.failed(
                  MessageSubmitter.toProblem(SubmissionOutcome.Reason.of(reason))
                      .code()
                      .wireName()));
      case Receipt.Busy _ -> Optional.empty();
    };
  }

  private List<Transition> apply(List<Transition> transitions) {
    List<Transition> applied = store.apply(transitions);
    applied.stream()
        .filter(transition -> transition.from().isEditable() || transition.state() == State.FAILED)
        .map(transition -> transition.from().key().userId())
        .distinct()
        .forEach(onChange);
    return applied;
  }
}
