package io.kodama.feature.importexport.imports;

import io.kodama.core.store.ChangeRules;
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Outcome;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.feature.importexport.imports.Report.End;
import io.kodama.feature.importexport.imports.Report.Kind;
import io.kodama.feature.importexport.imports.RoomWriter.Item;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.feature.importexport.imports.SourceMessage.Own;
import io.kodama.feature.importexport.imports.SourceMessage.SourceReaction;
import io.kodama.model.ReactionText;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Counts and applies the edits, deletions, pins and reactions of one room. Not thread-safe. */
final class MessageDetails {

  private static final int AT_ONCE = 1_000;

  private final Importer.Ports ports;
  private final Accounts accounts;
  private final Report report;
  private final String roomName;
  private int pins;

  /** A change that waits for its message to be stored. */
  record Planned(Item item, String user, Change change, long atMillis) {}

  MessageDetails(Importer.Ports ports, Accounts accounts, Report report, String roomName) {
    this.ports = ports;
    this.accounts = accounts;
    this.report = report;
    this.roomName = roomName;
  }

  /** Names a message in the report. */
  String nameOf(SourceMessage message) {
    return "the message of %s in %s".formatted(Instant.ofEpochMilli(message.atMillis()), roomName);
  }

  /** Counts the details of a message, and returns the changes that Kodama's limits allow. */
  List<Planned> plan(Item item, End end) {
    SourceMessage message = item.message();
    Own own = message.own();
    if (own != null && own.isDeleted()) {
      return List.of(new Planned(item, message.author(), new Change.Delete(), message.atMillis()));
    }
    List<Planned> changes = new ArrayList<>();
    if (Contents.isTime(message.editedMillis())) {
      report.add(Kind.EDITED, end);
    }
    if (message.pinned() && ++pins > ChangeRules.MAX_PINS) {
      report.leftOut(Kind.PINNED, LeftOut.OVER_LIMIT, "the pin of " + nameOf(message));
    } else if (message.pinned()) {
      report.add(Kind.PINNED, end);
      long at =
          own != null && Contents.isTime(own.pinnedMillis())
              ? own.pinnedMillis()
              : message.atMillis();
      changes.add(new Planned(item, message.author(), new Change.Pin(true), at));
    }
    Set<String> distinct = new HashSet<>();
    for (SourceReaction reaction : message.reactions()) {
      String text =
          (own == null ? Reactions.of(reaction.name()) : ReactionText.of(reaction.name()))
              .orElse(null);
      if (text == null) {
        skip(message, reaction, LeftOut.BAD_NAME);
      } else if (accounts.person(reaction.user()) == null) {
        skip(message, reaction, LeftOut.UNKNOWN_USER);
      } else if (distinct.size() == ChangeRules.MAX_REACTIONS && !distinct.contains(text)) {
        skip(message, reaction, LeftOut.OVER_LIMIT);
      } else {
        distinct.add(text);
        report.add(Kind.REACTIONS, end);
        Change react = new Change.React(text, true);
        changes.add(new Planned(item, reaction.user(), react, message.atMillis()));
      }
    }
    return changes;
  }

  private void skip(SourceMessage message, SourceReaction reaction, LeftOut reason) {
    report.leftOut(
        Kind.REACTIONS,
        reason,
        "the reaction %s to %s".formatted(reaction.name(), nameOf(message)));
  }

  /**
   * @param seqs the sequence numbers of the stored messages
   */
  void apply(RoomId room, List<Item> stored, List<Planned> changes, Map<UUID, Long> seqs) {
    Map<Long, Instant> edited = new LinkedHashMap<>();
    for (Item item : stored) {
      if (Contents.isTime(item.message().editedMillis())) {
        edited.put(seqs.get(item.id()), Instant.ofEpochMilli(item.message().editedMillis()));
      }
    }
    if (!edited.isEmpty()) {
      ports.imports().markEdited(room, edited);
    }
    for (int from = 0; from < changes.size(); from += AT_ONCE) {
      List<Planned> some = changes.subList(from, Math.min(changes.size(), from + AT_ONCE));
      List<Outcome> outcomes =
          ports.changes().apply(some.stream().map(one -> wanted(room, one, seqs)).toList());
      for (int i = 0; i < some.size(); i++) {
        if (outcomes.get(i) instanceof Outcome.Refused(var refusal)) {
          Planned refused = some.get(i);
          boolean isPin = refused.change() instanceof Change.Pin;
          report.failed(
              isPin ? Kind.PINNED : Kind.REACTIONS,
              nameOf(refused.item().message()),
              "its %s was refused (%s)".formatted(isPin ? "pin" : "reaction", refusal));
        }
      }
    }
  }

  private Wanted wanted(RoomId room, Planned planned, Map<UUID, Long> seqs) {
    long seq = Objects.requireNonNull(seqs.get(planned.item().id()));
    UserId user = Objects.requireNonNull(accounts.of(planned.user()));
    Instant at = Instant.ofEpochMilli(planned.atMillis());
    return new Wanted(room, seq, user, planned.change(), true, Instant.EPOCH, at);
  }
}
