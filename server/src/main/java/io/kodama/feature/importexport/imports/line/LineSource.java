package io.kodama.feature.importexport.imports.line;

import io.kodama.feature.importexport.imports.BoundedLineReader;
import io.kodama.feature.importexport.imports.ImportSource;
import io.kodama.feature.importexport.imports.MentionPlaceholders;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourceRoom;
import io.kodama.feature.importexport.imports.SourceUser;
import io.kodama.feature.importexport.imports.line.LineDateTimeParser.DateHeading;
import io.kodama.feature.importexport.imports.line.LineDateTimeParser.TimedLine;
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
public final class LineSource implements ImportSource {

  /** In characters. A message has at most 10,000. */
  private static final int MAX_LINE_LENGTH = 1 << 20;

  /** In characters. LINE allows 20. */
  private static final int MAX_SENDER_LENGTH = 255;

  /** The line after the heading. */
  private static final Pattern SAVED = Pattern.compile("(保存日時|Saved on)\\s*+[:：]");

  private final Path file;
  private final Charset charset;
  private final ZoneId zone;

  /** The first spelling of each sender, by normal form. */
  private final Map<String, String> senders = new LinkedHashMap<>();

  private final LineFileFormat style = new LineFileFormat();

  private @Nullable LocalDate day;
  private LocalTime previousTime = LocalTime.MIN;
  private boolean isAfterBlank;
  private @Nullable PendingMessage pending;

  private record PendingMessage(LocalTime time, String sender, StringBuilder text, long line) {}

  public LineSource(Path file, Charset charset, ZoneId zone) {
    this.file = file;
    this.charset = charset;
    this.zone = zone;
  }

  /** Returns true if these first lines look like a LINE chat history. */
  public static boolean isChatHistory(List<String> beginning) {
    boolean isAfterDay = false;
    for (String line : beginning) {
      if (line.startsWith("[LINE]")
          || (isAfterDay && LineDateTimeParser.parseTime(line).isPresent())) {
        return true;
      }
      isAfterDay |= LineDateTimeParser.parseDate(line).isPresent();
    }
    return false;
  }

  @Override
  public String name() {
    return "line";
  }

  @Override
  public void read(Sink sink) throws IOException {
    try (LookaheadLineReader lines = open(_ -> {})) {
      style.learn(lines);
    }
    LineChatHeading heading = style.heading();
    String name = heading == null ? nameOfFile() : heading.name();
    String room = "line:" + name;
    try (LookaheadLineReader lines =
        open(line -> sink.skipped(SkipReason.TOO_LONG, "the end of " + location(line)))) {
      for (String line = lines.next(); line != null; line = lines.next()) {
        readLine(line, lines, room, sink);
        isAfterBlank = line.isBlank();
      }
      finishMessage(room, sink);
    }
    sink.room(room(room, name, heading, sink));
  }

  private LookaheadLineReader open(LongConsumer tooLong) throws IOException {
    return new LookaheadLineReader(
        new BoundedLineReader(Files.newInputStream(file), charset, MAX_LINE_LENGTH), tooLong);
  }

  private String location(long line) {
    return file.getFileName() + ", line " + line;
  }

  private String nameOfFile() {
    return String.valueOf(file.getFileName()).replaceFirst("\\.[A-Za-z]{1,4}$", "");
  }

  private void readLine(String line, LookaheadLineReader lines, String room, Sink sink)
      throws IOException {
    Optional<DateHeading> date = LineDateTimeParser.parseDate(line);
    if (date.isPresent() && isDateHeading(date.get(), lines)) {
      finishMessage(room, sink);
      day = style.date(date.get());
      previousTime = LocalTime.MIN;
      return;
    }
    Optional<TimedLine> record = style.parseRecord(line, previousTime);
    if (record.isEmpty()) {
      continueText(line, lines.number(), sink);
      return;
    }
    finishMessage(room, sink);
    previousTime = record.get().time();
    beginMessage(record.get(), lines, sink);
  }

  /** Adds a line to the current message, or reports it if it belongs to none. */
  private void continueText(String line, long number, Sink sink) {
    if (pending != null && pending.text().length() < MAX_LINE_LENGTH) {
      pending.text().append('\n').append(line);
    } else if (!line.isBlank() && !line.startsWith("[LINE]") && !SAVED.matcher(line).lookingAt()) {
      sink.skipped(pending == null ? SkipReason.BROKEN : SkipReason.TOO_LONG, location(number));
    }
  }

  /** Returns whether a date starts a day. A message can have a date on a line of its own too. */
  private boolean isDateHeading(DateHeading candidate, LookaheadLineReader lines)
      throws IOException {
    if (day == null) {
      return true;
    }
    // Phones leave a blank line before each heading.
    boolean fitsStyle = style.looksLikeHeading(candidate) && (isAfterBlank || !style.isTabbed());
    LocalDate date = style.date(candidate);
    if (date.isBefore(day) && !(fitsStyle && style.isTabbed())) {
      return false;
    }
    LookaheadLineReader.Lookahead lookahead = lines.lookahead();
    boolean hasText = false;
    for (String line = lookahead.next(); line != null; line = lookahead.next()) {
      Optional<TimedLine> record = style.parseRecord(line, LocalTime.MIN);
      if (record.isPresent() && hasText) {
        // Either stray lines under a heading, or a date in the middle of a message.
        return date.isAfter(day)
            && (fitsStyle || record.get().time().isBefore(previousTime))
            && precedesNextDate(date, lookahead);
      } else if (record.isPresent() || LineDateTimeParser.parseDate(line).isPresent()) {
        return !hasText;
      }
      hasText |= !line.isBlank();
    }
    return !hasText;
  }

  private boolean precedesNextDate(LocalDate date, LookaheadLineReader.Lookahead lookahead)
      throws IOException {
    for (String line = lookahead.next(); line != null; line = lookahead.next()) {
      Optional<DateHeading> next = LineDateTimeParser.parseDate(line);
      if (next.isPresent()) {
        return date.isBefore(style.date(next.get()));
      }
    }
    return true;
  }

  private void beginMessage(TimedLine record, LookaheadLineReader lines, Sink sink)
      throws IOException {
    String rest = record.rest();
    int end = style.senderLength(rest);
    long number = lines.number();
    if (end <= 0 || end > MAX_SENDER_LENGTH) {
      sink.skipped(end <= 0 ? SkipReason.SYSTEM : SkipReason.BROKEN, location(number));
      return;
    }
    String text = rest.substring(end + 1);
    boolean isQuoted = style.isTabbed() && text.startsWith("\"");
    pending =
        new PendingMessage(
            record.time(),
            rest.substring(0, end),
            new StringBuilder(isQuoted ? readQuoted(text, lines) : text),
            number);
  }

  /**
   * Reads text that starts with a quotation mark. The mark was added by the app if a later line
   * ends with one before another quoted message starts. Otherwise it belongs to the sender's text.
   */
  private String readQuoted(String first, LookaheadLineReader lines) throws IOException {
    List<String> inner = new ArrayList<>();
    LookaheadLineReader.Lookahead lookahead = lines.lookahead();
    for (String line = lookahead.next(); line != null; line = lookahead.next()) {
      inner.add(line);
      Optional<TimedLine> record = LineDateTimeParser.parseTime(line).filter(TimedLine::isTabbed);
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

  private void finishMessage(String room, Sink sink) throws IOException {
    PendingMessage done = pending;
    pending = null;
    if (done == null) {
      return;
    }
    if (day == null) {
      sink.skipped(SkipReason.NO_TIME, location(done.line()));
      return;
    }
    String text = MentionPlaceholders.clean(done.text().toString().stripTrailing());
    if (text.isBlank()) {
      sink.skipped(SkipReason.EMPTY, location(done.line()));
      return;
    }
    String written = MentionPlaceholders.clean(done.sender());
    String normal =
        Normalizer.normalize(written.replace('\u00A0', ' ').strip(), Normalizer.Form.NFC);
    String sender = senders.computeIfAbsent(normal, _ -> written);
    sink.user(toUser(sender));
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

  private static SourceUser toUser(String name) {
    return new SourceUser(id(name), name, name, null);
  }

  private SourceRoom room(String id, String name, @Nullable LineChatHeading heading, Sink sink) {
    Set<String> members = new LinkedHashSet<>(senders.values());
    if (heading != null && heading.isDirect() && senders.size() < 2) {
      members.add(heading.name());
      sink.user(toUser(heading.name()));
    }
    boolean isDirect = heading != null && heading.isDirect() && members.size() == 2;
    return new SourceRoom(
        id,
        isDirect ? SourceRoom.Kind.DIRECT : SourceRoom.Kind.GROUP,
        isDirect ? null : name,
        members.stream().map(LineSource::id).toList(),
        null,
        false);
  }
}
