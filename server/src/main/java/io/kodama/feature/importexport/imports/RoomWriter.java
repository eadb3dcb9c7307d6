package io.kodama.feature.importexport.imports;

import io.kodama.core.store.AppendOutcome;
import io.kodama.feature.importexport.imports.ImportStore.References;
import io.kodama.feature.importexport.imports.MessageDetails.Planned;
import io.kodama.feature.importexport.imports.Report.End;
import io.kodama.feature.importexport.imports.Report.Kind;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the messages of one room in order, in batches of 1,000. Each message gets an id derived
 * from its source id, so a repeated import stores it only once. Not thread-safe.
 */
final class RoomWriter {

  private static final int AT_ONCE = 1_000;

  /** A batch also ends at about this many bytes. */
  private static final int MAX_BATCH = 8 << 20;

  /** The text of a message whose only content was a file that is missing from the export. */
  static final String LOST = "[file]";

  private final Importer.Ports ports;
  private final Source source;
  private final Accounts accounts;
  private final Report report;
  private final String place;
  private final MessageFiles files;
  private final MessageDetails details;
  private final RoomMentions mentions;
  private final Set<String> authors = new LinkedHashSet<>();
  private final @Nullable RoomId room;
  private final boolean isOurs;
  private final boolean isInUse;
  private final long startedMillis;
  private final Set<UserId> writers = new HashSet<>();
  private final Map<UUID, Item> waiting = new LinkedHashMap<>();
  private final Map<String, Integer> sameTime = new HashMap<>();
  private long time = Long.MIN_VALUE;
  private long waitingSize;

  /** The newest sequence number in a room that only this import writes to. */
  private long newest;

  /**
   * A message of the export.
   *
   * @param root the id of its thread's root message; null for none
   * @param quoted the id of the message that it quotes; null for none
   */
  record Item(UUID id, @Nullable UUID root, @Nullable UUID quoted, SourceMessage message) {

    /** Returns the id of a part, for a source message that is split into several messages. */
    UUID part(int number) {
      return number == 0
          ? id
          : UUID.nameUUIDFromBytes((id + "/" + number).getBytes(StandardCharsets.UTF_8));
    }

    Stream<UUID> needed() {
      return Stream.of(root, quoted).filter(Objects::nonNull).map(Objects::requireNonNull);
    }
  }

  RoomWriter(
      Importer.Ports ports,
      Source source,
      Accounts accounts,
      Report report,
      SourceRoom from,
      Rooms.Place home,
      MessageFiles files) {
    this.ports = ports;
    this.source = source;
    this.accounts = accounts;
    this.report = report;
    this.place = from.id();
    this.files = files;
    this.details = new MessageDetails(ports, accounts, report, home.name());
    this.mentions = new RoomMentions(accounts, from);
    this.room = home.id();
    this.isOurs = home.isOurs();
    this.isInUse = home.isInUse();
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
    if (waiting.size() >= AT_ONCE || waitingSize >= MAX_BATCH) {
      flush();
    }
    authors.add(message.author());
    waitingSize += message.size();
    UUID root = message.thread() == null ? null : id(message.thread(), 1);
    SourceMessage.Own own = message.own();
    UUID quoted = own == null || own.quote() == null ? null : id(own.quote(), 1);
    Item item = new Item(id(message.id(), number), root, quoted, message);
    if (waiting.putIfAbsent(item.id(), item) != null) {
      report.leftOut(Kind.MESSAGES, LeftOut.DUPLICATE, details.nameOf(message));
    }
  }

  private UUID id(String message, int number) {
    return UUID.nameUUIDFromBytes(
        "%s\n%s\n%s\n%d"
            .formatted(source.name(), place, message, number)
            .getBytes(StandardCharsets.UTF_8));
  }

  void flush() throws IOException {
    if (waiting.isEmpty()) {
      return;
    }
    Set<UUID> asked = new LinkedHashSet<>();
    for (Item item : waiting.values()) {
      asked.add(item.id());
      item.needed().forEach(asked::add);
      MessageFiles.parts(item).forEach(asked::add);
    }
    Map<UUID, Long> known = room == null ? Map.of() : ports.imports().knownMessages(room, asked);
    List<Item> news = new ArrayList<>();
    List<Item> there = new ArrayList<>();
    List<Planned> changes = new ArrayList<>();
    for (Item item : waiting.values()) {
      boolean isThere = known.containsKey(item.id());
      End end = isThere ? End.THERE_ALREADY : End.IMPORTED;
      report.add(Kind.MESSAGES, end);
      List<Planned> planned = details.plan(item, end);
      if (!isThere) {
        changes.addAll(planned);
      }
      if (item.root() != null) {
        report.add(Kind.REPLIES, end);
      }
      (isThere ? there : news).add(item);
    }
    files.announce(news);
    if (room != null) {
      files.complete(room, there, known, this::author);
    }
    if (!ports.isTrial() && !news.isEmpty()) {
      store(Objects.requireNonNull(room), news, new HashMap<>(known), changes);
    }
    waiting.clear();
    waitingSize = 0;
  }

  /**
   * A reply needs the sequence number of its thread's root. If only this import writes to the room,
   * that number is known in advance. Otherwise the reply waits until the root is stored.
   */
  private void store(RoomId home, List<Item> news, Map<UUID, Long> places, List<Planned> changes)
      throws IOException {
    Set<UserId> early = admit(home, news);
    Map<UUID, Long> stored = new LinkedHashMap<>();
    Map<Draft, SourceMessage> drafts = new LinkedHashMap<>();
    Set<UUID> drafted = new HashSet<>();
    for (Item item : news) {
      if (!isOurs && item.needed().anyMatch(drafted::contains)) {
        append(home, drafts, stored);
        places.putAll(stored);
        drafts.clear();
        drafted.clear();
      }
      long seq = newest + drafts.size() + 1;
      drafts(home, item, places).forEach(draft -> drafts.put(draft, item.message()));
      drafted.add(item.id());
      if (isOurs) {
        places.put(item.id(), seq);
      }
    }
    append(home, drafts, stored);
    if (!early.isEmpty()) {
      ports.imports().admitWriters(home, early, ports.clock().instant());
    }
    newest += drafts.size();
    if (isOurs && !stored.containsValue(newest)) {
      throw new IOException("somebody else wrote in a room that nobody is in: " + home);
    }
    details.apply(home, news, changes, stored);
    ports.imports().rememberMessages(home, stored);
  }

  /** Stores messages, and restores the mentions and quotes that the store does not resolve. */
  private void append(RoomId home, Map<Draft, SourceMessage> drafts, Map<UUID, Long> stored)
      throws IOException {
    Iterator<AppendOutcome> outcomes =
        ports.messages().append(List.copyOf(drafts.keySet())).iterator();
    List<References> missing = new ArrayList<>();
    for (Map.Entry<Draft, SourceMessage> draft : drafts.entrySet()) {
      Message message =
          switch (outcomes.next()) {
            case AppendOutcome.Stored(var one, _) -> one;
            case AppendOutcome.Duplicate(var one) -> one;
            case AppendOutcome.NotMember _ ->
                throw new IOException("the room was deleted meanwhile: " + home);
          };
      stored.put(message.clientId(), message.seq());
      List<Mention> wanted = mentions.in(message, draft.getValue());
      Long quote = draft.getKey().placement().quoteSeq();
      boolean isComplete =
          wanted.equals(message.mentions())
              && Objects.equals(quote, message.placement().quoteSeq());
      if (!isComplete && !message.isDeleted()) {
        missing.add(new References(message.seq(), wanted, quote));
      }
    }
    if (!missing.isEmpty()) {
      ports.imports().setReferences(home, missing);
    }
  }

  /**
   * The store accepts a message only if its author left the room after it. For a message dated in
   * the future, as with a wrong clock or time zone, that time is moved until the batch is stored.
   *
   * @return the authors whose time was moved
   */
  private Set<UserId> admit(RoomId home, List<Item> news) {
    Set<UserId> more = new HashSet<>();
    news.forEach(item -> more.add(author(item.message())));
    long latest = news.stream().mapToLong(item -> item.message().atMillis()).max().orElse(0);
    if (latest > startedMillis) {
      ports.imports().admitWriters(home, more, Instant.ofEpochMilli(latest));
      return more;
    }
    more.removeAll(writers);
    if (!more.isEmpty()) {
      ports.imports().admitWriters(home, more, ports.clock().instant());
      writers.addAll(more);
    }
    return Set.of();
  }

  private UserId author(SourceMessage message) {
    return Objects.requireNonNull(accounts.of(message.author()), message.author());
  }

  /**
   * Splits a source message that exceeds the limits of one message. The texts of the parts
   * concatenate to the original text.
   */
  private List<Draft> drafts(RoomId home, Item item, Map<UUID, Long> places) throws IOException {
    SourceMessage message = item.message();
    Long thread = item.root() == null ? null : places.get(item.root());
    Long quoted = item.quoted() == null ? null : places.get(item.quoted());
    if (thread == null && item.root() != null) {
      report.changed(LeftOut.NO_THREAD, details.nameOf(message));
    }
    SourceMessage.Own own = message.own();
    boolean isQuiet = isInUse || (own != null && own.quiet());
    Placement placement = new Placement(quoted, thread, message.inRoom(), isQuiet);
    String text =
        own == null ? NamedPeople.settle(message.text(), accounts::username) : message.text();
    String type = type(own, text);
    List<FileId> files = this.files.receive(home, author(message), item);
    if (files.isEmpty() && MessageText.isBlank(type, text)) {
      text = LOST;
    }
    List<Draft> drafts = new ArrayList<>();
    int from = 0;
    int taken = 0;
    while (from < text.length() || taken < files.size()) {
      int to = type.equals(MessageText.DEFAULT_TYPE) ? endOfPart(text, from) : text.length();
      int next = Math.min(files.size(), taken + Attachment.MAX_IN_MESSAGE);
      String part = text.substring(from, to);
      drafts.add(
          new Draft(
              home,
              author(message),
              item.part(drafts.size()),
              part.isEmpty() ? Message.FILE_TYPE : type,
              part,
              Instant.ofEpochMilli(message.atMillis()),
              null,
              placement,
              files.subList(taken, next),
              own == null || !drafts.isEmpty() ? List.of() : own.buttons()));
      from = to;
      taken = next;
    }
    return drafts;
  }

  private static int endOfPart(String text, int from) {
    int to = from;
    for (int count = 0; count < MessageText.MAX_CODE_POINTS && to < text.length(); count++) {
      to += Character.charCount(text.codePointAt(to));
    }
    return to;
  }

  /** Content that is not valid for its custom type is imported as text. */
  private static String type(SourceMessage.@Nullable Own own, String content) {
    boolean isCustom =
        own != null
            && MessageText.isType(own.type())
            && !MessageText.isReserved(own.type())
            && MessageText.check(own.type(), content) == MessageText.Check.OK;
    return own != null && isCustom ? own.type() : MessageText.DEFAULT_TYPE;
  }
}
