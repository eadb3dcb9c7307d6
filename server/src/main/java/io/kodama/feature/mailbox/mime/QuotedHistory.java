package io.kodama.feature.mailbox.mime;

import static io.kodama.feature.mailbox.mime.ReplyPatterns.ATTRIBUTION;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.DATE_FIELD;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.FORWARDED_MESSAGE;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.FORWARD_SUBJECT;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.FROM_FIELD;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.INLINE_ANSWERS;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.ORIGINAL_MESSAGE;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.REFERS_BELOW;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.REPLY_SUBJECT;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.RULE;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.SUBJECT_FIELD;
import static io.kodama.feature.mailbox.mime.ReplyPatterns.TIME;

import io.kodama.model.text.InvisibleMarkers;
import io.kodama.model.text.TextLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens the earlier emails that a reply quotes, and keeps whatever may be new or forwarded.
 *
 * <p>History at the end is removed. A long quote above an answer keeps its last lines as context.
 * Works on Markdown, so that the same rules apply to HTML and plain text.
 */
final class QuotedHistory {

  /** A quote of up to this many lines was probably selected by the sender. */
  private static final int SHORT_QUOTE_LINES = 6;

  private static final int CONTEXT_LINES = 3;
  private static final int MAX_ATTRIBUTION_LINES = 3;
  private static final int MAX_HEADER_LINES = 12;

  /** A longer line is no attribution and no header field. */
  private static final int MAX_PHRASE_LENGTH = 400;

  private static final Pattern MARKUP =
      Pattern.compile(
          "[*%c%c%c]"
              .formatted(InvisibleMarkers.PIN, InvisibleMarkers.ESCAPE, InvisibleMarkers.ITEM));

  /** The end of a greeting, or of a sentence that introduces pasted text. */
  private static final Pattern INTRODUCTION = Pattern.compile("[:：,様]$");

  private static final Pattern SENTENCE_END = Pattern.compile("(?:[!?。！？]|[a-z]{4}\\.)$");

  /**
   * A line that is not blank.
   *
   * @param markdown with the blank lines before it
   * @param text as it is displayed, without the quote markers
   */
  private record Line(String markdown, int depth, String text) {
    boolean is(Pattern pattern) {
      return isPhrase(text, pattern);
    }
  }

  private final List<Line> lines = new ArrayList<>();
  private final List<Line> kept = new ArrayList<>();
  private final String subject;
  private final String topic;

  /** In HTML, a block quote without an attribution is formatting. */
  private boolean quotesAreHistory;

  private boolean announcesAnswers;
  private boolean refersBelow;
  private boolean hasQuote;

  private QuotedHistory(String markdown, String subject, boolean isHtml) {
    this.subject = subject;
    this.topic = ReplyPatterns.topic(subject);
    this.quotesAreHistory = !isHtml;
    int from = 0;
    for (TextLine line : TextLine.split(markdown)) {
      String text = UntrustedText.oneLine(MARKUP.matcher(line.content()).replaceAll(""));
      if (!line.content().isBlank()) {
        lines.add(new Line(markdown.substring(from, line.to()), line.depth(), text));
        from = line.to();
      }
    }
  }

  /** Returns the shorter text, or nothing if all of it has to stay. */
  static Optional<String> shorten(String markdown, EmailHeaders headers, boolean isHtml) {
    String subject = UntrustedText.oneLine(headers.subject());
    boolean isReply =
        REPLY_SUBJECT.matcher(subject).lookingAt() || headers.raw("In-Reply-To").isPresent();
    if (!isReply || FORWARD_SUBJECT.matcher(subject).lookingAt()) {
      return Optional.empty();
    }
    var history = new QuotedHistory(markdown, subject, isHtml);
    history.scan();
    if (history.kept.size() == history.lines.size()
        || history.kept.stream().allMatch(line -> line.depth() > 0)) {
      return Optional.empty();
    }
    StringBuilder text = new StringBuilder();
    history.kept.forEach(line -> text.append(line.markdown()));
    return Optional.of(text.toString().strip());
  }

  private void scan() {
    int at = 0;
    while (at < lines.size()) {
      Line line = lines.get(at);
      if (line.is(FORWARDED_MESSAGE)) {
        kept.addAll(lines.subList(at, lines.size()));
        return;
      }
      int afterHeader = skipHeader(at);
      int quote = Math.max(afterHeader, skipAttribution(at));
      if (line.depth() > 0) {
        at = addQuote(at, at, quote > at);
      } else if (quote > at && quote < lines.size() && lines.get(quote).depth() > 0) {
        at = addQuote(at, quote, true);
      } else if (afterHeader > at) {
        if (!endsWithHistory()) {
          kept.addAll(lines.subList(at, lines.size()));
        }
        return;
      } else {
        announcesAnswers |= INLINE_ANSWERS.matcher(line.text()).find();
        refersBelow |= REFERS_BELOW.matcher(line.text()).find();
        kept.add(line);
        at++;
      }
    }
  }

  /** Outlook does not mark the lines of its history, so only the text above can tell. */
  private boolean endsWithHistory() {
    return REPLY_SUBJECT.matcher(subject).lookingAt()
        && !kept.isEmpty()
        && !announcesAnswers
        && !refersBelow
        && !isIntroduced();
  }

  private boolean isIntroduced() {
    return !kept.isEmpty() && INTRODUCTION.matcher(kept.getLast().text()).find();
  }

  /**
   * Keeps what is needed of a quote, and returns the index after it.
   *
   * @param start the index of the attribution, or else of the quote
   */
  private int addQuote(int start, int quote, boolean isAttributed) {
    int end = quote;
    while (end < lines.size() && lines.get(end).depth() > 0) {
      end++;
    }
    boolean isLong = end - quote > SHORT_QUOTE_LINES;
    boolean isHistory = isAttributed || (quotesAreHistory && isLong && !isIntroduced());
    quotesAreHistory |= isAttributed;
    boolean isLast = end == lines.size() || lines.get(end).text().equals("--");
    // Announced answers that are not between quotes are within one.
    boolean holdsAnswers = announcesAnswers && isLast && !hasQuote;
    hasQuote = true;
    if (!isHistory || holdsAnswers || (!isLast && !isLong)) {
      kept.addAll(lines.subList(start, end));
    } else if (!isLast) {
      kept.addAll(lines.subList(start, quote));
      kept.add(new Line("\n\n> …", 1, ""));
      kept.addAll(lines.subList(end - CONTEXT_LINES, end));
    }
    return end;
  }

  /** Returns the index after an attribution, which may be wrapped, or else the given index. */
  private int skipAttribution(int at) {
    if (lines.get(at).is(ORIGINAL_MESSAGE) || lines.get(at).is(ATTRIBUTION)) {
      return at + 1;
    }
    // Only a line with a time and an address is long enough to be wrapped.
    String text = lines.get(at).text();
    if (!TIME.matcher(text).find()) {
      return at;
    }
    for (int i = at + 1; i < Math.min(lines.size(), at + MAX_ATTRIBUTION_LINES); i++) {
      Line next = lines.get(i);
      if (TIME.matcher(next.text()).find()
          || next.markdown().startsWith("\n\n")
          || next.depth() != lines.get(at).depth()
          || SENTENCE_END.matcher(text).find()) {
        break;
      }
      text += " " + next.text();
      if (text.contains("@") && isPhrase(text, ATTRIBUTION)) {
        return i + 1;
      }
    }
    return at;
  }

  /**
   * Returns the index after the From, Sent and Subject lines of the email that this one answers, or
   * else the given index. The header of an email with another subject was pasted.
   */
  private int skipHeader(int at) {
    int from = lines.get(at).is(RULE) || lines.get(at).is(ORIGINAL_MESSAGE) ? at + 1 : at;
    if (from == lines.size() || !(lines.get(from).is(FROM_FIELD) || (from > at && isField(from)))) {
      return at;
    }
    boolean hasDate = false;
    boolean hasSubject = false;
    for (int i = from; i < Math.min(lines.size(), from + MAX_HEADER_LINES); i++) {
      hasDate |= lines.get(i).is(DATE_FIELD);
      Matcher field = SUBJECT_FIELD.matcher(lines.get(i).text());
      hasSubject |= field.matches() && isSameTopic(field.group(1));
      if (hasDate && hasSubject) {
        return i + 1;
      }
    }
    return at;
  }

  private boolean isField(int at) {
    return lines.get(at).is(SUBJECT_FIELD) || lines.get(at).is(DATE_FIELD);
  }

  private static boolean isPhrase(String text, Pattern pattern) {
    return text.length() <= MAX_PHRASE_LENGTH && pattern.matcher(text).matches();
  }

  /** A quoted subject may be wrapped, and a ticket system may have appended its number. */
  private boolean isSameTopic(String quoted) {
    String earlier = ReplyPatterns.topic(quoted);
    return earlier.isEmpty() ? topic.isEmpty() : topic.startsWith(earlier);
  }
}
