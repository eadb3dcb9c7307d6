package io.kodama.feature.importexport.imports;

import io.kodama.core.store.AppendOutcome;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.feature.importexport.imports.MessageChangeImporter.Plan;
import io.kodama.feature.importexport.imports.MessageChangeImporter.PlannedChange;
import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.ImportedState;
import io.kodama.model.ImportedState.UserReaction;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the messages of one room in order, in batches of 1,000. Each message gets an id derived
 * from its source id, so a repeated import stores it only once. Not thread-safe.
 */
final class ImportMessageWriter {

  static final int BATCH_SIZE = 1_000;

  /** A batch also ends at about this many bytes. */
  private static final int MAX_BATCH_BYTES = 8 << 20;

  private final ImportDependencies ports;
  private final ImportSource source;
  private final ImportAccountMatcher accounts;
  private final ImportReport report;
  private final String sourceRoomId;
  private final AttachmentImporter files;
  private final MessageChangeImporter details;
  private final ImportMentionResolver mentions;
  private final Set<String> authors = new LinkedHashSet<>();
  private final @Nullable RoomId room;
  private final boolean isExclusive;
  private final boolean isInUse;
  private final long startedMillis;
  private final Set<UserId> writers = new HashSet<>();
  private final Map<UUID, ImportItem> pending = new LinkedHashMap<>();
  private final Map<String, Integer> sameTime = new HashMap<>();
  private long time = Long.MIN_VALUE;
  private long pendingBytes;

  /** The newest sequence number in a room that only this import writes to. */
  private long newest;

  ImportMessageWriter(
      ImportDependencies ports,
      ImportSource source,
      ImportAccountMatcher accounts,
      ImportReport report,
      SourceRoom from,
      RoomImporter.Target target,
      AttachmentImporter files) {
    this.ports = ports;
    this.source = source;
    this.accounts = accounts;
    this.report = report;
    this.sourceRoomId = from.id();
    this.files = files;
    this.details = new MessageChangeImporter(ports, accounts, report, target.name());
    this.mentions = new ImportMentionResolver(accounts, from);
    this.room = target.id();
    this.isExclusive = target.isExclusive();
    this.isInUse = target.isInUse();
    this.startedMillis = ports.clock().millis();
  }

  /** Returns the source ids of the authors. */
  Set<String> authors() {
    return authors;
  }

  void add(SourceMessage message) throws IOException {
    if (message.order() != time) {
      time = message.order();
      sameTime.clear();
    }
    int number = sameTime.merge(message.id(), 1, Integer::sum);
    if (pending.size() >= BATCH_SIZE || pendingBytes >= MAX_BATCH_BYTES) {
      flush();
    }
    authors.add(message.author());
    pendingBytes += message.size();
    UUID root = message.thread() == null ? null : id(message.thread(), 1);
    SourceMessage.KodamaFields own = message.own();
    UUID quoted = own == null || own.quote() == null ? null : id(own.quote(), 1);
    ImportItem item = new ImportItem(id(message.id(), number), root, quoted, message);
    if (pending.putIfAbsent(item.id(), item) != null) {
      report.skipped(Kind.MESSAGES, SkipReason.DUPLICATE, details.nameOf(message));
    }
  }

  private UUID id(String message, int number) {
    return ImportItem.idOf(source, sourceRoomId, message, number);
  }

  void flush() throws IOException {
    if (pending.isEmpty()) {
      return;
    }
    Set<UUID> ids = new LinkedHashSet<>();
    for (ImportItem item : pending.values()) {
      ids.add(item.id());
      ids.addAll(item.references());
      ids.addAll(AttachmentImporter.parts(item));
    }
    Map<UUID, Long> known =
        room == null ? Map.of() : ports.imports().findImportedMessages(room, ids);
    List<ImportItem> newItems = new ArrayList<>();
    List<ImportItem> existing = new ArrayList<>();
    Map<UUID, Plan> plans = new HashMap<>();
    for (ImportItem item : pending.values()) {
      boolean exists = known.containsKey(item.id());
      Result result = exists ? Result.THERE_ALREADY : Result.IMPORTED;
      report.add(Kind.MESSAGES, result);
      plans.put(item.id(), details.plan(item, result));
      if (item.root() != null) {
        report.add(Kind.REPLIES, result);
      }
      (exists ? existing : newItems).add(item);
    }
    files.count(newItems);
    if (room != null) {
      files.addMissing(room, existing, known, this::author);
    }
    if (!ports.isDryRun() && !newItems.isEmpty()) {
      store(Objects.requireNonNull(room), newItems, new HashMap<>(known), plans);
    }
    pending.clear();
    pendingBytes = 0;
  }

  /**
   * A reply needs the sequence number of its thread's root. If only this import writes to the room,
   * that number is known in advance. Otherwise the reply waits until the root is stored.
   */
  private void store(
      RoomId target, List<ImportItem> newItems, Map<UUID, Long> seqs, Map<UUID, Plan> plans)
      throws IOException {
    Set<UserId> adjustedAuthors = admitAuthors(target, newItems);
    Map<UUID, Long> stored = new LinkedHashMap<>();
    List<Draft> drafts = new ArrayList<>();
    List<PlannedChange> changes = new ArrayList<>();
    Set<UUID> drafted = new HashSet<>();
    for (ImportItem item : newItems) {
      if (!isExclusive && item.references().stream().anyMatch(drafted::contains)) {
        append(target, drafts, stored);
        seqs.putAll(stored);
        drafts.clear();
        drafted.clear();
      }
      long seq = newest + drafts.size() + 1;
      Plan plan = Objects.requireNonNull(plans.get(item.id()));
      drafts.addAll(toDrafts(target, item, plan.reactions(), seqs));
      changes.addAll(plan.changes());
      drafted.add(item.id());
      if (isExclusive) {
        seqs.put(item.id(), seq);
      }
    }
    append(target, drafts, stored);
    if (!adjustedAuthors.isEmpty()) {
      ports.imports().allowAuthors(target, adjustedAuthors, ports.clock().instant());
    }
    newest += drafts.size();
    if (isExclusive && !stored.containsValue(newest)) {
      throw new IOException(
          "another writer added a message to room " + target + " during the import");
    }
    details.apply(target, changes, stored);
    ports.imports().saveImportedMessages(target, stored);
  }

  private void append(RoomId target, List<Draft> drafts, Map<UUID, Long> stored)
      throws IOException {
    for (AppendOutcome outcome : ports.messages().append(drafts)) {
      Message message =
          switch (outcome) {
            case AppendOutcome.Stored(var one, _, _) -> one;
            case AppendOutcome.Duplicate(var one, _) -> one;
            case AppendOutcome.NotMember _ ->
                throw new IOException("room " + target + " was deleted during the import");
          };
      stored.put(message.clientId(), message.seq());
      files.copyForwardedTranscripts(message);
    }
  }

  /**
   * The store accepts a message only if its author left the room after it. For a message dated in
   * the future, as with a wrong clock or time zone, that time is moved until the batch is stored.
   *
   * @return the authors whose time was moved
   */
  private Set<UserId> admitAuthors(RoomId target, List<ImportItem> newItems) {
    Set<UserId> batchAuthors = new HashSet<>();
    newItems.forEach(item -> batchAuthors.add(author(item.message())));
    long latest = newItems.stream().mapToLong(item -> item.message().atMillis()).max().orElse(0);
    if (latest > startedMillis) {
      ports.imports().allowAuthors(target, batchAuthors, Instant.ofEpochMilli(latest));
      return batchAuthors;
    }
    batchAuthors.removeAll(writers);
    if (!batchAuthors.isEmpty()) {
      ports.imports().allowAuthors(target, batchAuthors, ports.clock().instant());
      writers.addAll(batchAuthors);
    }
    return Set.of();
  }

  private UserId author(SourceMessage message) {
    return Objects.requireNonNull(accounts.userId(message.author()), message.author());
  }

  /**
   * Splits a source message that exceeds the limits of one message. Each part of a note is a note.
   * The parts of another text concatenate to the original.
   */
  private List<Draft> toDrafts(
      RoomId target, ImportItem item, List<UserReaction> reactions, Map<UUID, Long> seqs)
      throws IOException {
    SourceMessage message = item.message();
    Long thread = item.root() == null ? null : seqs.get(item.root());
    Long quoted = item.quoted() == null ? null : seqs.get(item.quoted());
    if (thread == null && item.root() != null) {
      report.changed(SkipReason.NO_THREAD, details.nameOf(message));
    }
    SourceMessage.KodamaFields own = message.own();
    boolean isQuiet = isInUse || (own != null && own.quiet());
    Placement placement = new Placement(quoted, thread, message.inRoom(), isQuiet);
    String text =
        own == null
            ? MentionPlaceholders.resolve(message.text(), accounts::username)
            : message.text();
    String type = type(own, text);
    List<FileId> files = this.files.store(target, author(message), item);
    if (files.isEmpty() && MessageText.isBlank(type, text)) {
      text = AttachmentImporter.MISSING_FILE_TEXT;
    }
    List<Attachment> forwardedFiles = this.files.storeForwarded(target, author(message), item);
    MessageExtras extras = message.extras().initialState(accounts, forwardedFiles);
    List<String> texts = split(text, own != null, extras.note() != null);
    if (extras.note() != null && texts.size() > 1) {
      report.changed(SkipReason.SPLIT_NOTE, details.nameOf(message));
    }
    List<Draft> drafts = new ArrayList<>();
    int attached = 0;
    while (drafts.size() < texts.size() || attached < files.size()) {
      int next = Math.min(files.size(), attached + Attachment.MAX_PER_MESSAGE);
      String part = drafts.size() < texts.size() ? texts.get(drafts.size()) : "";
      MessageExtras continuation =
          MessageExtras.NONE.withNote(part.isEmpty() ? null : extras.note());
      boolean isFirst = drafts.isEmpty();
      boolean isEdited = isFirst && ImportContents.isValidTime(message.editedMillis());
      ImportedState state =
          new ImportedState(
              mentions.resolve(part, message),
              ImportMentionResolver.areListed(part, message),
              isEdited ? Instant.ofEpochMilli(message.editedMillis()) : null,
              isFirst ? reactions : List.of());
      drafts.add(
          new Draft(
              target,
              author(message),
              item.part(drafts.size()),
              part.isEmpty() ? Message.FILE_TYPE : type,
              part,
              Instant.ofEpochMilli(message.atMillis()),
              null,
              placement,
              files.subList(attached, next),
              own == null || !isFirst ? List.of() : own.buttons(),
              isFirst ? extras : continuation,
              state,
              /* keepsThreadUnread= */ false));
      attached = next;
    }
    return drafts;
  }

  private static List<String> split(String text, boolean mayBeLong, boolean isNote) {
    if (isNote) {
      return NoteSplitter.split(text);
    }
    if (!text.isEmpty() && text.length() <= MessageText.MAX_CODE_POINTS) {
      return List.of(text);
    }
    if (mayBeLong && MessageText.checkLong(text) == MessageText.Check.OK) {
      return List.of(text);
    }
    List<String> parts = new ArrayList<>();
    for (int from = 0, to = 0; from < text.length(); from = to) {
      for (int count = 0; count < MessageText.MAX_CODE_POINTS && to < text.length(); count++) {
        to += Character.charCount(text.codePointAt(to));
      }
      parts.add(text.substring(from, to));
    }
    return parts;
  }

  /** Content that is not valid for its custom type is imported as text. */
  private static String type(SourceMessage.@Nullable KodamaFields own, String content) {
    boolean isCustom =
        own != null
            && MessageText.isValidType(own.type())
            && !MessageText.isReserved(own.type())
            && MessageText.check(own.type(), content) == MessageText.Check.OK;
    return own != null && isCustom ? own.type() : MessageText.DEFAULT_TYPE;
  }
}
