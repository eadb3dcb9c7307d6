package io.kodama.feature.mailbox.mime;

import static io.kodama.model.text.InvisibleMarkers.PIN;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.model.CodePoints;
import io.kodama.model.Mentions;
import io.kodama.model.VisibleText;
import io.kodama.platform.html.PlainTextLine;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The message for an email. It is the same in every language:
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
 * @param text Markdown that mentions no one
 * @param isCut whether something was cut to fit
 */
public record EmailContent(String text, boolean isCut) {

  private static final String ENVELOPE = "✉️";
  private static final String ELLIPSIS = " …";

  private static final int MAX_ADDRESS_LENGTH = 320;
  private static final int MAX_NAME_LENGTH = 80;
  private static final int MAX_SUBJECT_LENGTH = 300;

  /** An address that clients turn into a link, and in which nothing can hide. */
  private static final Pattern ORDINARY_ADDRESS =
      Pattern.compile("(?i)[a-z0-9][\\w.+-]*+(?<![.-])@[a-z0-9-]++\\.[a-z0-9.-]*[a-z0-9]");

  private static final Pattern UNUSUAL_IN_ADDRESS = Pattern.compile("[^!-~]|[`\\\\]");
  private static final Pattern ADDRESS_LIKE = Pattern.compile("[@＠﹫✉]");

  /**
   * @param maxBytes the limit of the text in UTF-8. The header takes at most 6 KiB.
   */
  public static EmailContent of(ReceivedEmail email, int maxBytes) {
    EmailHeaders.Sender sender = email.headers().sender();
    String subject = UntrustedText.oneLine(email.headers().subject());
    StringBuilder text = new StringBuilder(ENVELOPE + " " + address(sender.address()));
    String name = UntrustedText.oneLine(sender.name());
    if (!VisibleText.isBlank(name) && !ADDRESS_LIKE.matcher(name).find()) {
      text.append(" (").append(literal(name, MAX_NAME_LENGTH)).append(')');
    }
    if (!VisibleText.isBlank(subject)) {
      String bold = PIN + "**" + PIN;
      text.append('\n').append(bold).append(literal(subject, MAX_SUBJECT_LENGTH)).append(bold);
    }
    // More than this cannot fit, and would only cost time.
    String body = CodePoints.truncate(email.markdown(), maxBytes);
    text.append(body.lines().map(line -> "\n> " + line).collect(Collectors.joining()));
    String whole = UntrustedText.disarm(text.toString());
    return whole.getBytes(UTF_8).length <= maxBytes
        ? new EmailContent(whole, subject.codePointCount(0, subject.length()) > MAX_SUBJECT_LENGTH)
        : new EmailContent(cut(whole, maxBytes), true);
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

  private static String literal(String line, int maxLength) {
    String start = CodePoints.truncate(line, maxLength);
    return PlainTextLine.toMarkdown(start.equals(line) ? line : start + ELLIPSIS);
  }

  private static String cut(String text, int maxBytes) {
    CharBuffer source = CharBuffer.wrap(text);
    int room = Math.max(0, maxBytes - ELLIPSIS.getBytes(UTF_8).length);
    UTF_8.newEncoder().encode(source, ByteBuffer.allocate(room), true);
    String start = text.substring(0, source.position());
    // Half of a link would show its syntax.
    int link = start.lastIndexOf('[');
    if (link > start.lastIndexOf(')') && start.indexOf("](", link) > 0) {
      start = start.substring(0, link);
    }
    // Half of an address can be a mention.
    List<Mentions.Candidate> mentions = Mentions.findCandidates(start);
    return (mentions.isEmpty() ? start : CodePoints.truncate(start, mentions.getFirst().from()))
            .stripTrailing()
        + ELLIPSIS;
  }
}
