package io.kodama.imports;

import io.kodama.attachments.Receiver;
import io.kodama.imports.PeopleFile.Line;
import io.kodama.imports.Report.End;
import io.kodama.imports.Report.Kind;
import io.kodama.imports.SourceMessage.SourceFile;
import io.kodama.message.UserId;
import io.kodama.store.ChangeStore;
import io.kodama.store.EmojiStore;
import io.kodama.store.ImportStore;
import io.kodama.store.MessageStore;
import io.kodama.store.UserStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings an export into an installation while people use it. It can be stopped and repeated: what
 * came is known by the ids that it had, and only the rest comes. One thread; memory does not grow
 * with the export.
 */
public final class Importer {

  private static final Duration BETWEEN_WORDS = Duration.ofSeconds(5);

  /**
   * What it works with.
   *
   * @param emoji the server's own
   * @param receiver takes in files; null where there is no place for any
   * @param isTrial whether everything is to stay as it is
   */
  public record Ports(
      ImportStore imports,
      UserStore users,
      MessageStore messages,
      ChangeStore changes,
      EmojiStore emoji,
      LongSupplier ids,
      InstantSource clock,
      @Nullable Receiver receiver,
      long maxFileSize,
      Fetcher files,
      boolean isTrial) {}

  private final Ports ports;
  private final Source source;
  private final Consumer<String> progress;
  private final Report report = new Report();
  private final Accounts accounts;
  private final Rooms here;
  private final Map<String, SourcePerson> people = new LinkedHashMap<>();
  private final Map<String, SourceRoom> rooms = new LinkedHashMap<>();
  private final Map<String, SourceFile> emoji = new LinkedHashMap<>();

  /**
   * @param progress told a line now and then
   */
  public Importer(Ports ports, Source source, Consumer<String> progress) {
    this.ports = ports;
    this.source = source;
    this.progress = progress;
    this.accounts =
        new Accounts(ports.imports(), ports.users(), ports.ids(), report, ports.isTrial());
    this.here = new Rooms(ports, accounts, people);
  }

  /**
   * @param list of people, as {@link PeopleFile} has it; a trial writes one that is not there yet.
   *     Null for none.
   */
  public Report run(@Nullable Path list) throws IOException {
    try (Spool spool = new Spool()) {
      Hearing hearing = new Hearing(spool);
      source.read(hearing);
      hearing.authors.forEach(id -> people.computeIfAbsent(id, Importer::stranger));
      Map<String, String> confirmed =
          list != null && Files.exists(list) ? PeopleFile.read(list) : Map.of();
      if (ports.isTrial() && list != null && !Files.exists(list)) {
        PeopleFile.write(list, lines());
      }
      accounts.settle(people.values(), confirmed, ports.clock().instant());
      new TeamEmoji(ports, source, report).bring(emoji.values());
      write(spool);
    }
    return report;
  }

  /** Whoever is told of once is known; a writer who is told of nowhere has an id at least. */
  private final class Hearing implements Source.Sink {

    private final Spool spool;
    private final Set<String> authors = new LinkedHashSet<>();
    private final Pace heard = new Pace();

    Hearing(Spool spool) {
      this.spool = spool;
    }

    @Override
    public void person(SourcePerson person) {
      people.putIfAbsent(person.id(), person);
    }

    @Override
    public void room(SourceRoom room) {
      rooms.putIfAbsent(room.id(), room);
    }

    @Override
    public void emoji(SourceFile one) {
      emoji.putIfAbsent(one.name(), one);
    }

    @Override
    public void message(SourceMessage message) throws IOException {
      authors.add(message.author());
      spool.add(message);
      if (heard.isTime()) {
        progress.accept("%,d messages read".formatted(spool.size()));
      }
    }

    @Override
    public void leftOut(Kind kind, Source.LeftOut reason, String place) {
      report.leftOut(kind, reason, place);
    }
  }

  /** Of whom there is nothing but an id. */
  private static SourcePerson stranger(String id) {
    String name = withoutSource(id);
    return new SourcePerson(id, name, name, null);
  }

  private static String withoutSource(String id) {
    return id.substring(id.indexOf(':') + 1);
  }

  private List<Line> lines() {
    Map<String, UserId> byEmail =
        ports
            .imports()
            .byEmail(
                people.values().stream()
                    .flatMap(person -> Stream.ofNullable(person.email()))
                    .map(email -> email.toLowerCase(Locale.ROOT))
                    .toList());
    Map<String, UserId> byName =
        ports.imports().byName(people.values().stream().map(SourcePerson::username).toList());
    List<Line> lines = new ArrayList<>();
    for (SourcePerson person : people.values()) {
      UserId known =
          person.email() == null ? null : byEmail.get(person.email().toLowerCase(Locale.ROOT));
      UserId same = byName.get(person.username().toLowerCase(Locale.ROOT));
      lines.add(new Line(person, nameOf(same), nameOf(known)));
    }
    return lines;
  }

  private String nameOf(@Nullable UserId user) {
    return user == null ? "" : ports.users().find(user).map(UserStore.User::username).orElse("");
  }

  private void write(Spool spool) throws IOException {
    Map<String, Long> known =
        ports.imports().known(ImportStore.Kind.ROOM, List.copyOf(rooms.keySet()));
    Set<String> empty = new LinkedHashSet<>(rooms.keySet());
    Progress told = new Progress(spool.size());
    Iterator<SourceMessage> messages = spool.inOrder();
    Current current = null;
    while (messages.hasNext()) {
      SourceMessage message = messages.next();
      if (current == null || !current.source.id().equals(message.room())) {
        if (current != null) {
          current.finish();
        }
        current = new Current(room(message), known, message.atMillis());
        empty.remove(message.room());
      }
      current.writer.add(message);
      told.step();
    }
    if (current != null) {
      current.finish();
    }
    for (String id : empty) {
      new Current(
              Objects.requireNonNull(rooms.get(id)), known, ports.clock().instant().toEpochMilli())
          .finish();
    }
  }

  /** A conversation that the export lists nowhere is for those who wrote there. */
  private SourceRoom room(SourceMessage message) {
    return rooms.computeIfAbsent(
        message.room(),
        id -> new SourceRoom(id, SourceRoom.Kind.GROUP, withoutSource(id), List.of(), null, false));
  }

  /** The room whose messages come at the moment. */
  private final class Current {

    private final SourceRoom source;
    private final Rooms.Place place;
    private final RoomWriter writer;

    Current(SourceRoom source, Map<String, Long> known, long since) {
      this.source = source;
      place = here.find(source, known.get(source.id()), since);
      report.add(Kind.ROOMS, place.isNew() ? End.IMPORTED : End.THERE_ALREADY);
      writer = new RoomWriter(ports, Importer.this.source, accounts, report, source.id(), place);
    }

    void finish() throws IOException {
      writer.flush();
      here.finish(place, source, writer.writers());
    }
  }

  /** When it is time for another word. */
  private static final class Pace {

    private long said = System.nanoTime();

    boolean isTime() {
      long now = System.nanoTime();
      boolean isTime = now - said > BETWEEN_WORDS.toNanos();
      said = isTime ? now : said;
      return isTime;
    }
  }

  /** Says from time to time how far it is, and how long the rest takes. */
  private final class Progress {

    private final long all;
    private final long began = System.nanoTime();
    private final Pace pace = new Pace();
    private long seen;

    Progress(long all) {
      this.all = all;
    }

    void step() {
      seen++;
      if (pace.isTime()) {
        double took = (System.nanoTime() - began) / 1e9;
        long left = Math.round(took / seen * (all - seen));
        progress.accept(
            "%,d of %,d messages, about %s left"
                .formatted(seen, all, left < 60 ? left + " s" : left / 60 + " min"));
      }
    }
  }
}
