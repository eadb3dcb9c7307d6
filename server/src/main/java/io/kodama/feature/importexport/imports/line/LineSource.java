package io.kodama.feature.importexport.imports.line;

import io.kodama.feature.importexport.imports.Lines;
import io.kodama.feature.importexport.imports.NamedPeople;
import io.kodama.feature.importexport.imports.Source;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourcePerson;
import io.kodama.feature.importexport.imports.SourceRoom;
import io.kodama.feature.importexport.imports.line.Clock.Day;
import io.kodama.feature.importexport.imports.line.Clock.Timed;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a LINE chat history saved as text. Mobile exports separate time, name and text with tabs,
 * and put quotation marks around multi-line text without distinguishing them from the sender's own.
 * Desktop exports use spaces and no quoting.
 */
public final class LineSource implements Source {

  /** In characters. A message has at most 10,000. */
  private static final int LONGEST_LINE = 1 << 20;

  /** In characters. LINE allows 20. */
  private static final int LONGEST_SENDER = 255;

  /** The line after the heading. */
  private static final Pattern SAVED = Pattern.compile("(保存日時|Saved on)\\s*+[:：]");

  private final Path file;
  private final Charset charset;
  private final ZoneId zone;

  /** The first spelling of each sender, by normal form. */
  private final Map<String, String> writers = new LinkedHashMap<>();

  private final Style style = new Style();

  private @Nullable LocalDate day;
  private LocalTime before = LocalTime.MIN;
  private boolean isAfterBlank;
  private @Nullable Said said;

  private record Said(LocalTime time, String sender, StringBuilder text, long line) {}

  public LineSource(Path file, Charset charset, ZoneId zone) {
    this.file = file;
    this.charset = charset;
    this.zone = zone;
  }

  /** Returns true if these first lines look like a LINE chat history. */
  public static boolean isTalk(List<String> beginning) {
    boolean isAfterDay = false;
    for (String line : beginning) {
      if (line.startsWith("[LINE]") || (isAfterDay && Clock.timed(line).isPresent())) {
        return true;
      }
      isAfterDay |= Clock.day(line).isPresent();
    }
    return false;
  }

  @Override
  public String name() {
    return "line";
  }

  @Override
  public void read(Sink sink) throws IOException {
    try (Window lines = open(_ -> {})) {
      style.learn(lines);
    }
    Heading heading = style.heading();
    String name = heading == null ? nameOfFile() : heading.name();
    String room = "line:" + name;
    try (Window lines = open(line -> sink.leftOut(LeftOut.TOO_LONG, "the end of " + place(line)))) {
      for (String line = lines.next(); line != null; line = lines.next()) {
        tell(line, lines, room, sink);
        isAfterBlank = line.isBlank();
      }
      finish(room, sink);
    }
    sink.room(room(room, name, heading, sink));
  }

  private Window open(LongConsumer tooLong) throws IOException {
    return new Window(new Lines(Files.newInputStream(file), charset, LONGEST_LINE), tooLong);
  }

  private String place(long line) {
    return file.getFileName() + ", line " + line;
  }

  private String nameOfFile() {
    return String.valueOf(file.getFileName()).replaceFirst("\\.[A-Za-z]{1,4}$", "");
  }

  private void tell(String line, Window lines, String room, Sink sink) throws IOException {
    Optional<Day> date = Clock.day(line);
    if (date.isPresent() && isDateHeading(date.get(), lines)) {
      finish(room, sink);
      day = style.date(date.get());
      before = LocalTime.MIN;
      return;
    }
    Optional<Timed> record = style.record(line, before);
    if (record.isEmpty()) {
      continueText(line, lines.number(), sink);
      return;
    }
    finish(room, sink);
    before = record.get().time();
    begin(record.get(), lines, sink);
  }

  /** Adds a line to the current message, or reports it if it belongs to none. */
  private void continueText(String line, long number, Sink sink) {
    if (said != null && said.text().length() < LONGEST_LINE) {
      said.text().append('\n').append(line);
    } else if (!line.isBlank() && !line.startsWith("[LINE]") && !SAVED.matcher(line).lookingAt()) {
      sink.leftOut(said == null ? LeftOut.BROKEN : LeftOut.TOO_LONG, place(number));
    }
  }

  /** Returns whether a date starts a day. A message can have a date on a line of its own too. */
  private boolean isDateHeading(Day candidate, Window lines) throws IOException {
    if (day == null) {
      return true;
    }
    // Phones leave a blank line before each heading.
    boolean fitsStyle = style.looksLikeHeading(candidate) && (isAfterBlank || !style.isTabbed());
    LocalDate date = style.date(candidate);
    if (date.isBefore(day) && !(fitsStyle && style.isTabbed())) {
      return false;
    }
    Window.Look look = lines.look();
    boolean hasText = false;
    for (String line = look.next(); line != null; line = look.next()) {
      Optional<Timed> record = style.record(line, LocalTime.MIN);
      if (record.isPresent() && hasText) {
        // Either stray lines under a heading, or a date in the middle of a message.
        return date.isAfter(day)
            && (fitsStyle || record.get().time().isBefore(before))
            && precedesNextDate(date, look);
      } else if (record.isPresent() || Clock.day(line).isPresent()) {
        return !hasText;
      }
      hasText |= !line.isBlank();
    }
    return !hasText;
  }

  private boolean precedesNextDate(LocalDate date, Window.Look look) throws IOException {
    for (String line = look.next(); line != null; line = look.next()) {
      Optional<Day> next = Clock.day(line);
      if (next.isPresent()) {
        return date.isBefore(style.date(next.get()));
      }
    }
    return true;
  }

  private void begin(Timed record, Window lines, Sink sink) throws IOException {
    String rest = record.rest();
    int end = style.senderLength(rest);
    long number = lines.number();
    if (end <= 0 || end > LONGEST_SENDER) {
      sink.leftOut(end <= 0 ? LeftOut.SYSTEM : LeftOut.BROKEN, place(number));
      return;
    }
    String text = rest.substring(end + 1);
    boolean isQuoted = style.isTabbed() && text.startsWith("\"");
    said =
        new Said(
            record.time(),
            rest.substring(0, end),
            new StringBuilder(isQuoted ? quoted(text, lines) : text),
            number);
  }

  /**
   * Reads text that starts with a quotation mark. The mark was added by the app if a later line
   * ends with one before another quoted message starts. Otherwise it belongs to the sender's text.
   */
  private String quoted(String first, Window lines) throws IOException {
    List<String> inner = new ArrayList<>();
    Window.Look look = lines.look();
    for (String line = look.next(); line != null; line = look.next()) {
      inner.add(line);
      Optional<Timed> record = Clock.timed(line).filter(Timed::isTabbed);
      if (record.isPresent()) {
        String rest = record.get().rest();
        if (rest.startsWith("\"", rest.indexOf('\t') + 1)) {
          return first;
        }
      } else if (line.stripTrailing().endsWith("\"")) {
        for (int i = 0; i < inner.size(); i++) {
          lines.next();
        }
        String whole = first.substring(1) + "\n" + String.join("\n", inner).stripTrailing();
        String text = whole.substring(0, whole.length() - 1);
        return text.replace("\"\"", "").indexOf('"') < 0 ? text.replace("\"\"", "\"") : text;
      }
    }
    return first;
  }

  private void finish(String room, Sink sink) throws IOException {
    Said done = said;
    said = null;
    if (done == null) {
      return;
    }
    if (day == null) {
      sink.leftOut(LeftOut.NO_TIME, place(done.line()));
      return;
    }
    String text = NamedPeople.clean(done.text().toString().stripTrailing());
    if (text.isBlank()) {
      sink.leftOut(LeftOut.EMPTY, place(done.line()));
      return;
    }
    String written = NamedPeople.clean(done.sender());
    String normal =
        Normalizer.normalize(written.replace('\u00A0', ' ').strip(), Normalizer.Form.NFC);
    String sender = writers.computeIfAbsent(normal, _ -> written);
    sink.person(person(sender));
    long time = day.atTime(done.time()).atZone(zone).toInstant().toEpochMilli();
    UUID id = UUID.nameUUIDFromBytes((written + "\n" + text).getBytes(StandardCharsets.UTF_8));
    sink.message(
        new SourceMessage(
            room,
            id(sender),
            time,
            time,
            time + "/" + id,
            null,
            false,
            text,
            0,
            false,
            List.of(),
            List.of()));
  }

  private static String id(String sender) {
    return "line:" + sender;
  }

  private static SourcePerson person(String name) {
    return new SourcePerson(id(name), name, name, null);
  }

  private SourceRoom room(String id, String name, @Nullable Heading heading, Sink sink) {
    Set<String> members = new LinkedHashSet<>(writers.values());
    if (heading != null && heading.isOfTwo() && writers.size() < 2) {
      members.add(heading.name());
      sink.person(person(heading.name()));
    }
    boolean isDirect = heading != null && heading.isOfTwo() && members.size() == 2;
    return new SourceRoom(
        id,
        isDirect ? SourceRoom.Kind.DIRECT : SourceRoom.Kind.GROUP,
        isDirect ? null : name,
        members.stream().map(LineSource::id).toList(),
        null,
        false);
  }
}
