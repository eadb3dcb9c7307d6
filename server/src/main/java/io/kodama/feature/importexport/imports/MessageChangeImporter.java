package io.kodama.feature.importexport.imports;

import io.kodama.core.store.MessageChangeRules;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.feature.importexport.imports.SourceExtras.SourcePoll;
import io.kodama.feature.importexport.imports.SourceExtras.SourceVote;
import io.kodama.feature.importexport.imports.SourceMessage.KodamaFields;
import io.kodama.feature.importexport.imports.SourceMessage.SourceReaction;
import io.kodama.model.ImportedState.UserReaction;
import io.kodama.model.ReactionText;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Counts the edits and reactions of one room, and counts and applies its deletions, pins, votes and
 * confirmations. Not thread-safe.
 */
final class MessageChangeImporter {

  private static final int BATCH_SIZE = 1_000;

  private final ImportDependencies ports;
  private final ImportAccountMatcher accounts;
  private final ImportReport report;
  private final String roomName;
  private int pins;

  /** A change that waits for its message to be stored. */
  record PlannedChange(ImportItem item, String user, Change change, long atMillis) {}

  /**
   * The details of a message that Kodama's limits allow.
   *
   * @param reactions are stored with the message; empty for the new users of a dry run
   */
  record Plan(List<UserReaction> reactions, List<PlannedChange> changes) {}

  MessageChangeImporter(
      ImportDependencies ports,
      ImportAccountMatcher accounts,
      ImportReport report,
      String roomName) {
    this.ports = ports;
    this.accounts = accounts;
    this.report = report;
    this.roomName = roomName;
  }

  /** Names a message in the report. */
  String nameOf(SourceMessage message) {
    return "the message of %s in %s".formatted(Instant.ofEpochMilli(message.atMillis()), roomName);
  }

  /** Counts and plans the details of a message. */
  Plan plan(ImportItem item, Result result) {
    SourceMessage message = item.message();
    KodamaFields own = message.own();
    if (own != null && own.isDeleted()) {
      return new Plan(
          List.of(),
          List.of(
              new PlannedChange(item, message.author(), new Change.Delete(), message.atMillis())));
    }
    List<PlannedChange> changes = new ArrayList<>();
    if (ImportContents.isValidTime(message.editedMillis())) {
      report.add(Kind.EDITED, result);
    }
    if (message.pinned() && ++pins > MessageChangeRules.MAX_PINS) {
      report.skipped(Kind.PINNED, SkipReason.OVER_LIMIT, "the pin of " + nameOf(message));
    } else if (message.pinned()) {
      report.add(Kind.PINNED, result);
      long at =
          own != null && ImportContents.isValidTime(own.pinnedMillis())
              ? own.pinnedMillis()
              : message.atMillis();
      changes.add(new PlannedChange(item, message.author(), new Change.Pin(true), at));
    }
    List<UserReaction> reactions = new ArrayList<>();
    Set<String> distinct = new HashSet<>();
    for (SourceReaction reaction : message.reactions()) {
      String text =
          (own == null ? ImportedReactions.of(reaction.name()) : ReactionText.of(reaction.name()))
              .orElse(null);
      if (text == null) {
        skip(message, reaction, SkipReason.BAD_NAME);
      } else if (accounts.sourceUser(reaction.user()) == null) {
        skip(message, reaction, SkipReason.UNKNOWN_USER);
      } else if (distinct.size() == MessageChangeRules.MAX_REACTIONS && !distinct.contains(text)) {
        skip(message, reaction, SkipReason.OVER_LIMIT);
      } else {
        distinct.add(text);
        report.add(Kind.REACTIONS, result);
        UserId user = accounts.userId(reaction.user());
        if (user != null) {
          reactions.add(new UserReaction(user, text));
        }
      }
    }
    SourceRequest request = message.extras().request();
    if (request != null && request.hasUnknownAssignee(accounts)) {
      report.skipped(
          Kind.OTHER, SkipReason.UNKNOWN_USER, "the task or approval of " + nameOf(message));
    }
    for (PlannedChange response : responses(item)) {
      if (accounts.sourceUser(response.user()) == null) {
        report.skipped(
            Kind.OTHER, SkipReason.UNKNOWN_USER, "a vote or confirmation of " + nameOf(message));
      } else {
        report.add(Kind.OTHER, result);
        changes.add(response);
      }
    }
    return new Plan(reactions, changes);
  }

  /** Returns the votes, then the closing of the poll, then the confirmations. */
  private static List<PlannedChange> responses(ImportItem item) {
    SourceExtras extras = item.message().extras();
    long at = item.message().atMillis();
    List<PlannedChange> changes = new ArrayList<>();
    SourcePoll poll = extras.poll();
    if (poll != null) {
      for (SourceVote vote : poll.votes()) {
        changes.add(new PlannedChange(item, vote.user(), new Change.Vote(vote.options()), at));
      }
      if (poll.closed()) {
        changes.add(new PlannedChange(item, item.message().author(), new Change.ClosePoll(), at));
      }
    }
    if (extras.confirmations() != null) {
      for (String user : extras.confirmations().users()) {
        changes.add(new PlannedChange(item, user, new Change.Confirm(true), at));
      }
    }
    return changes;
  }

  private void skip(SourceMessage message, SourceReaction reaction, SkipReason reason) {
    report.skipped(
        Kind.REACTIONS,
        reason,
        "the reaction %s to %s".formatted(reaction.name(), nameOf(message)));
  }

  /**
   * @param seqs the sequence numbers of the stored messages
   */
  void apply(RoomId room, List<PlannedChange> changes, Map<UUID, Long> seqs) {
    for (int from = 0; from < changes.size(); from += BATCH_SIZE) {
      List<PlannedChange> batch =
          changes.subList(from, Math.min(changes.size(), from + BATCH_SIZE));
      List<Outcome> outcomes =
          ports.changes().apply(batch.stream().map(one -> toRequest(room, one, seqs)).toList());
      for (int i = 0; i < batch.size(); i++) {
        // A poll is already closed if an interrupted import has applied its votes.
        if (outcomes.get(i) instanceof Outcome.Rejected(var refusal)
            && refusal != RejectionReason.POLL_CLOSED) {
          reportRejected(batch.get(i), refusal);
        }
      }
    }
  }

  private void reportRejected(PlannedChange rejected, RejectionReason reason) {
    String name = nameOf(rejected.item().message());
    String refused = " was refused (" + reason + ")";
    switch (rejected.change()) {
      case Change.Pin _ -> report.failed(Kind.PINNED, name, "its pin" + refused);
      default -> report.failed(Kind.OTHER, name, "a vote, confirmation or other change" + refused);
    }
  }

  private ChangeRequest toRequest(RoomId room, PlannedChange planned, Map<UUID, Long> seqs) {
    long seq = Objects.requireNonNull(seqs.get(planned.item().id()));
    UserId user = Objects.requireNonNull(accounts.userId(planned.user()));
    Instant at = Instant.ofEpochMilli(planned.atMillis());
    return new ChangeRequest(room, seq, user, planned.change(), true, Instant.EPOCH, at);
  }
}
