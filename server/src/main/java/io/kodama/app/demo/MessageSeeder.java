package io.kodama.app.demo;

import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.StartupException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Adds the missing lines of a conversation to its room. Reactions, pins and read markers are set
 * only for the messages that this run adds, so a restart does not undo a user's changes.
 *
 * @param members the demo accounts in the room, by username; lines and reactions of others are
 *     skipped
 */
record MessageSeeder(
    CoreServices core, FileSeeder files, RoomId room, Map<String, UserId> members) {

  /**
   * @param root the thread root, or null for a top-level message
   */
  private record Entry(Line line, MessageKey key, @Nullable MessageKey root) {}

  void seed(List<Line> lines) throws StartupException {
    List<Entry> missing = findMissing(lines);
    if (missing.isEmpty()) {
      return;
    }
    Instant now = core.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    MessageWriter writer =
        new MessageWriter(core.adapters().ingest(), core.stores().messages(), room);
    for (Entry entry : missing) {
      MessageKey root = entry.root();
      Placement placement =
          root == null ? Placement.PLAIN : new Placement(null, writer.awaitSeq(root), false, false);
      writer.add(toDraft(entry, placement, now));
    }
    List<ChangeRequest> changes = new ArrayList<>();
    Map<UserId, ReadMarker> markers = new HashMap<>();
    for (Entry entry : missing) {
      long seq = writer.awaitSeq(entry.key());
      UserId author = entry.key().userId();
      changes.addAll(toChanges(entry, seq, now));
      markers.put(author, new ReadMarker(room, author, seq));
    }
    apply(changes);
    core.stores().rooms().advanceReadMarkers(markers.values());
  }

  /** A deleted message keeps its key, so it does not count as missing. */
  private List<Entry> findMissing(List<Line> lines) {
    List<Entry> entries = new ArrayList<>();
    MessageKey root = null;
    for (int index = 0; index < lines.size(); index++) {
      Line line = lines.get(index);
      UserId author = members.get(line.username());
      MessageKey key = author == null ? null : new MessageKey(room, author, clientId(index));
      if (!line.threadReply()) {
        root = key;
      }
      if (key != null && root != null) {
        entries.add(new Entry(line, key, line.threadReply() ? root : null));
      }
    }
    Set<MessageKey> stored =
        core.stores().messages().findStoredKeys(entries.stream().map(Entry::key).toList());
    return entries.stream().filter(entry -> !stored.contains(entry.key())).toList();
  }

  /** Must not change: data directories of earlier releases contain these IDs. */
  private UUID clientId(int index) {
    return UUID.nameUUIDFromBytes(("demo/" + room + "/" + index).getBytes(StandardCharsets.UTF_8));
  }

  private Draft toDraft(Entry entry, Placement placement, Instant now) {
    Line line = entry.line();
    UserId author = entry.key().userId();
    return new Draft(
        room,
        author,
        entry.key().clientId(),
        MessageText.DEFAULT_TYPE,
        line.text(),
        now.minus(Duration.ofMinutes(line.minutesAgo())),
        null,
        placement,
        files.upload(line.file(), room, author),
        List.of(),
        line.extras().withRequest(toRequest(line.request(), now)),
        /* importedState= */ null,
        /* keepsThreadUnread= */ false);
  }

  /** Returns null if the line has no request, or its assignees have left. */
  private @Nullable MessageRequest toRequest(Line.@Nullable Request request, Instant now) {
    if (request == null) {
      return null;
    }
    List<Assignee> assignees =
        request.usernames().stream()
            .filter(members::containsKey)
            .map(members::get)
            .map(Assignee::new)
            .toList();
    LocalDate due = LocalDate.ofInstant(now, ZoneOffset.UTC).plusDays(request.dueInDays());
    boolean needsAll = request.kind() == MessageRequest.Kind.APPROVAL;
    return assignees.isEmpty()
        ? null
        : new MessageRequest(request.kind(), null, assignees, needsAll, due, null);
  }

  private List<ChangeRequest> toChanges(Entry entry, long seq, Instant now) {
    List<ChangeRequest> changes = new ArrayList<>();
    for (Line.Reaction reaction : entry.line().reactions()) {
      UserId user = members.get(reaction.username());
      if (user != null) {
        changes.add(request(seq, user, new Change.React(reaction.emoji(), true), now));
      }
    }
    if (entry.line().pinned()) {
      changes.add(request(seq, entry.key().userId(), new Change.Pin(true), now));
    }
    return changes;
  }

  private ChangeRequest request(long seq, UserId user, Change change, Instant now) {
    return new ChangeRequest(room, seq, user, change, false, Instant.EPOCH, now);
  }

  /** Notifies connected clients, because the port is already open while the demo is seeded. */
  private void apply(List<ChangeRequest> changes) throws StartupException {
    long rev = 0;
    for (Outcome outcome : core.stores().changes().apply(changes)) {
      if (outcome instanceof Outcome.Done(Message message)) {
        rev = Math.max(rev, message.revision().rev());
      }
    }
    if (rev > 0) {
      core.adapters().delivery().publishSignal(new RoomSignal.MessagesChanged(room, rev));
    }
  }
}
