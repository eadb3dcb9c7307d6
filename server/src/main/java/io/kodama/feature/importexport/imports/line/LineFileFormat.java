package io.kodama.feature.importexport.imports.line;

import io.kodama.feature.importexport.imports.line.LineDateTimeParser.DateHeading;
import io.kodama.feature.importexport.imports.line.LineDateTimeParser.TimedLine;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The conventions of one chat history file, learned in a first pass. Not thread-safe. */
final class LineFileFormat {

  private final LineDesktopNameDetector names = new LineDesktopNameDetector();
  private @Nullable LineChatHeading heading;
  private String dateShape = "";

  /** Positive if more dates have the day first than the month. */
  private long dayFirstVotes;

  private boolean isTabbed = true;

  void learn(LookaheadLineReader lines) throws IOException {
    boolean isFirst = true;
    boolean isSettled = false;
    for (String line = lines.next(); line != null; line = lines.next()) {
      if (heading == null && isFirst) {
        heading = LineChatHeading.parse(line).orElse(null);
      }
      Optional<DateHeading> day = LineDateTimeParser.parseDate(line);
      if (day.isPresent()) {
        dateShape = isSettled ? dateShape : day.get().shape();
        dayFirstVotes += looksLikeHeading(day.get()) ? day.get().order() : 0;
      }
      Optional<TimedLine> timed = LineDateTimeParser.parseTime(line);
      if (timed.isPresent()) {
        // The first message under a date decides. The files of phones, which have a heading,
        // may have a stray line before it.
        if (!isSettled) {
          isTabbed = timed.get().isTabbed();
          isSettled = !dateShape.isEmpty() && (isTabbed || heading == null);
        }
        isFirst = false;
        if (!isTabbed) {
          names.learn(normalizeSpaces(timed.get().rest()));
        }
      }
    }
  }

  @Nullable LineChatHeading heading() {
    return heading;
  }

  /** Returns whether tabs separate the time, the sender and the text, as on phones. */
  boolean isTabbed() {
    return isTabbed;
  }

  boolean looksLikeHeading(DateHeading day) {
    return day.shape().equals(dateShape);
  }

  /** Reads an ambiguous date like the other dates of the file, and by default month first. */
  LocalDate date(DateHeading day) {
    return dayFirstVotes > 0 ? day.dayFirst() : day.monthFirst();
  }

  /**
   * Returns the line as the start of a message. Without tabs, a line with a time before that of the
   * previous message is part of that message.
   */
  Optional<TimedLine> parseRecord(String line, LocalTime previous) {
    return LineDateTimeParser.parseTime(line)
        .filter(timed -> timed.isTabbed() == isTabbed)
        .filter(timed -> isTabbed || !timed.time().isBefore(previous));
  }

  /** Returns the length of the sender's name after the time, or at most 0 for a notice. */
  int senderLength(String rest) {
    if (isTabbed) {
      return rest.indexOf('\t');
    }
    String words = normalizeSpaces(rest);
    return LineDesktopNameDetector.isNotice(words) ? -1 : names.nameLength(words);
  }

  /** Text that was copied from a web page has no-break spaces, and editors add trailing ones. */
  private static String normalizeSpaces(String text) {
    return text.replace('\u00A0', ' ').stripTrailing();
  }
}
