package io.kodama.feature.mailbox.mime;

import static io.kodama.model.text.InvisibleMarkers.ESCAPE;
import static io.kodama.model.text.InvisibleMarkers.PIN;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.model.CodePoints;
import io.kodama.model.Mentions;
import io.kodama.model.VisibleText;
import io.kodama.platform.html.PlainTextLine;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The messages for an email. They are the same in every language:
 *
 * <pre>
 * ✉️ ann@example.com (Ann Lee)
 * **Subject**
 * &gt; Body
 * </pre>
 *
 * <p>The address comes first, and the body cannot leave its block quote. So neither a display name
 * nor the body can imitate the sender's line, or text that the caller appends.
 *
 * @param texts one message, or up to ten for a long email, as Markdown that mentions no one
 * @param isCut whether something was cut to fit
 */
public record EmailContent(List<String> texts, boolean isCut) {

  private static final String ENVELOPE = "✉️";
  private static final int MAX_MESSAGES = 10;

  private static final int MAX_ADDRESS_LENGTH = 320;
  private static final int MAX_NAME_LENGTH = 80;
  private static final int MAX_SUBJECT_LENGTH = 300;

  /** An address that clients display literally, and in which nothing can hide. */
  private static final Pattern ORDINARY_ADDRESS =
      Pattern.compile("(?i)[a-z0-9][\\w.+-]*+(?<![.-])@[a-z0-9-]++\\.[a-z0-9.-]*[a-z0-9]");

  private static final Pattern UNUSUAL_IN_ADDRESS = Pattern.compile("[^!-~]|[`\\\\]");
  private static final Pattern BLANK_LINES = Pattern.compile("^\n(?:[> ]*+\n)*+");
  private static final Pattern ADDRESS_LIKE = Pattern.compile("[@＠﹫✉]");

  /**
   * @param maxBytes the limit of each message in UTF-8. The header takes at most 6 KiB.
   */
  public static EmailContent of(ReceivedEmail email, int maxBytes) {
    EmailHeaders.Sender sender = email.headers().sender();
    String subject = UntrustedText.oneLine(email.headers().subject());
    StringBuilder text = new StringBuilder(ENVELOPE + " " + address(sender.address()));
    String name = UntrustedText.oneLine(sender.name());
    if (!VisibleText.isBlank(name) && !ADDRESS_LIKE.matcher(name).find()) {
      text.append(" (").append(inline(name, MAX_NAME_LENGTH)).append(')');
    }
    if (!VisibleText.isBlank(subject)) {
      String bold = PIN + "**" + PIN;
      text.append('\n').append(bold).append(inline(subject, MAX_SUBJECT_LENGTH)).append(bold);
    }
    // More than this cannot fit, and would only cost time.
    String body = CodePoints.truncate(email.markdown(), MAX_MESSAGES * maxBytes);
    text.append(body.lines().map(line -> "\n> " + line).collect(Collectors.joining()));

    List<String> texts = new ArrayList<>();
    String rest = text.toString();
    while (!rest.isEmpty() && texts.size() < MAX_MESSAGES) {
      rest = UntrustedText.disarm(rest);
      int end = findEnd(rest, maxBytes);
      texts.add(rest.substring(0, end));
      rest = continuation(rest.substring(end));
    }
    boolean isSubjectCut = subject.codePointCount(0, subject.length()) > MAX_SUBJECT_LENGTH;
    return new EmailContent(List.copyOf(texts), isSubjectCut || !rest.isEmpty());
  }

  /** Returns one line of Markdown for a short text from an email, such as a file name. */
  public static String literal(String text) {
    return UntrustedText.disarm(inline(UntrustedText.oneLine(text), MAX_NAME_LENGTH));
  }

  /** Keeps the rest of a divided line within the quote. */
  private static String continuation(String rest) {
    if (rest.startsWith("\n")) {
      // A blank line cannot start a quote.
      return BLANK_LINES.matcher(rest).replaceFirst("");
    }
    return rest.isEmpty() ? "" : "> " + PIN + rest;
  }

  /** An unusual address is code, with its invisible and look-alike characters spelled out. */
  private static String address(String address) {
    if (address.length() > MAX_ADDRESS_LENGTH) {
      return address("…" + address.substring(address.length() - MAX_ADDRESS_LENGTH + 1));
    }
    if (ORDINARY_ADDRESS.matcher(address).matches()) {
      return address;
    }
    String visible =
        UNUSUAL_IN_ADDRESS
            .matcher(address)
            .replaceAll(
                unusual ->
                    unusual.group().equals(" ")
                        ? " "
                        : "{U+%04X}".formatted(unusual.group().codePointAt(0)));
    return "`" + (visible.isBlank() ? "<>" : visible.strip()) + "`";
  }

  private static String inline(String line, int maxLength) {
    String start = CodePoints.truncate(line, maxLength);
    return PlainTextLine.toMarkdown(start.equals(line) ? line : start + " …");
  }

  /** Returns where a message ends: if possible at a line break, or else at a space. */
  private static int findEnd(String text, int maxBytes) {
    CharBuffer source = CharBuffer.wrap(text);
    UTF_8.newEncoder().encode(source, ByteBuffer.allocate(maxBytes), true);
    int limit = source.position();
    if (limit == text.length()) {
      return limit;
    }
    int end =
        IntStream.of(text.lastIndexOf('\n', limit), text.lastIndexOf(' ', limit))
            .filter(at -> at > limit / 2)
            .findFirst()
            .orElse(text.charAt(limit - 1) == ESCAPE ? limit - 1 : limit);
    // The start of an address can be a mention.
    List<Mentions.Candidate> mentions = Mentions.findCandidates(text.substring(0, end));
    return mentions.isEmpty() ? end : text.offsetByCodePoints(0, mentions.getFirst().from());
  }
}
