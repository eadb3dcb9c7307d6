package io.kodama.feature.mailbox.mime;

import io.kodama.model.VisibleText;
import io.kodama.platform.html.BoundedHtml;
import io.kodama.platform.html.HtmlTooLargeException;
import io.kodama.platform.html.PlainTextLine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses an email in bounded memory and linear time. No content makes it fail. */
public final class EmailParser {

  private static final int MAX_PARTS = 500;
  private static final int MAX_DEPTH = 12;

  /** For all texts together. HTML is large, especially with embedded images. */
  private static final int MAX_TEXT_BYTES = BoundedHtml.MAX_LENGTH;

  private static final int MAX_PLAIN_TEXT_BYTES = 256 << 10;

  /** The parts of a report that are text for the reader (RFC 3464, 5965, 6533 and 8098). */
  private static final Set<String> PLAIN_TYPES =
      Set.of(
          "text/plain",
          "message/delivery-status",
          "message/global-delivery-status",
          "message/disposition-notification",
          "message/feedback-report");

  private static final Set<String> SIGNATURE_TYPES =
      Set.of(
          "application/pgp-signature",
          "application/pkcs7-signature",
          "application/x-pkcs7-signature");

  /** What the enclosing parts leave to a part. */
  private enum Role {
    /** The sender's own text. */
    BODY,
    /** Part of an attached email, which already contains its files. */
    FORWARDED,
    /** An alternative to a text that is shown. Only its files matter. */
    FILES
  }

  private final EmailHeaders headers;
  private final List<String> texts = new ArrayList<>();
  private final List<EmailAttachment> attachments = new ArrayList<>();
  private int partsLeft = MAX_PARTS;
  private int textBytesLeft = MAX_TEXT_BYTES;
  private boolean isShortened;
  private boolean isDamaged;

  private EmailParser(EmailHeaders headers) {
    this.headers = headers;
  }

  /**
   * @param eml an email, or only its header. It must exist until the attachments have been read.
   * @throws IOException if the file cannot be read
   */
  public static ReceivedEmail parse(Path eml) throws IOException {
    MimePart email = MimePart.read(new FileRange(eml, 0, Files.size(eml)), "text/plain");
    var parser = new EmailParser(email.headers());
    parser.visit(email, Role.BODY, 0);
    return new ReceivedEmail(
        email.headers(),
        String.join("\n\n", parser.texts),
        parser.isShortened,
        parser.isDamaged,
        List.copyOf(parser.attachments));
  }

  private void visit(MimePart part, Role role, int depth) throws IOException {
    String type = part.type();
    isDamaged |= !part.isIntact();
    if (depth > MAX_DEPTH) {
      isDamaged = true;
    } else if (type.startsWith("multipart/")) {
      visitMultipart(part, role, depth + 1);
    } else if (type.equals("message/rfc822") || type.equals("message/global")) {
      attach(part, role);
      // A bounce returns an email that its recipient already knows.
      if (role != Role.FILES && !part.isEncoded() && !headers.isAutomatic()) {
        visitForwarded(MimePart.read(part.body(), "text/plain"), depth + 1);
      }
    } else if (isText(part) && part.fileName().isEmpty()) {
      addText(part, role);
    } else if (isText(part) && texts.isEmpty()) {
      // Some servers give the body a file name.
      addText(part, role);
      attach(part, role);
    } else if (!SIGNATURE_TYPES.contains(type)) {
      attach(part, role);
    }
  }

  private static boolean isText(MimePart part) {
    return (part.type().equals("text/html") || PLAIN_TYPES.contains(part.type()))
        && !part.isAttachment();
  }

  private void visitMultipart(MimePart multipart, Role role, int depth) throws IOException {
    MimePart.Children children = multipart.split(partsLeft);
    isDamaged |= !children.isComplete();
    partsLeft -= children.ranges().size();
    if (children.ranges().isEmpty()) {
      isDamaged = true;
      addText(multipart, role);
      return;
    }
    String type = multipart.type();
    String defaultType = type.equals("multipart/digest") ? "message/rfc822" : "text/plain";
    // The last alternative is the richest.
    boolean isChoice = type.equals("multipart/alternative");
    int before = texts.size();
    for (FileRange range : isChoice ? children.ranges().reversed() : children.ranges()) {
      MimePart child = MimePart.read(range, defaultType);
      if (!isChoice || texts.size() == before) {
        visit(child, role, depth);
      } else if (role != Role.FORWARDED) {
        visit(child, Role.FILES, depth);
      }
    }
  }

  private void visitForwarded(MimePart email, int depth) throws IOException {
    String fields =
        Stream.of("From", "Date", "Subject")
            .flatMap(name -> email.headers().first(name).map(text -> name + ": " + text).stream())
            .map(field -> PlainTextLine.toMarkdown(UntrustedText.oneLine(field)))
            .collect(Collectors.joining("\n"));
    if (!fields.isEmpty()) {
      texts.add(fields);
    }
    visit(email, Role.FORWARDED, depth);
  }

  private void attach(MimePart part, Role role) {
    if (role != Role.FORWARDED) {
      attachments.add(new EmailAttachment(part));
    }
  }

  private void addText(MimePart part, Role role) throws IOException {
    if (role == Role.FILES) {
      return;
    }
    boolean isHtml = part.type().equals("text/html");
    String text = readText(part, isHtml ? MAX_TEXT_BYTES : MAX_PLAIN_TEXT_BYTES);
    String markdown =
        isHtml
            ? convertHtml(text)
            : PlainBody.toMarkdown(
                text,
                part.parameter("format").equals("flowed"),
                part.parameter("delsp").equals("yes"));
    if (role == Role.BODY) {
      Optional<String> shorter = QuotedHistory.shorten(markdown, headers, isHtml);
      isShortened |= shorter.isPresent();
      markdown = shorter.orElse(markdown);
    }
    if (!VisibleText.isBlank(markdown)) {
      texts.add(markdown);
    }
  }

  private String readText(MimePart part, int maxBytes) throws IOException {
    try (InputStream in = part.open()) {
      byte[] bytes = in.readNBytes(Math.min(maxBytes, textBytesLeft));
      textBytesLeft -= bytes.length;
      isShortened |= in.read() >= 0;
      String text = MailCharsets.decode(bytes, part.parameter("charset"));
      isDamaged |= !MailCharsets.isValid(text);
      boolean isBinary = !MailCharsets.isValid(text) && text.contains("\0\0");
      return isBinary ? "" : UntrustedText.clean(text);
    }
  }

  private String convertHtml(String html) {
    try {
      HtmlBody body = HtmlBody.of(html);
      isShortened |= body.isShortened();
      return body.markdown();
    } catch (HtmlTooLargeException e) {
      isDamaged = true;
      // Bounds the work for further parts, and leaves enough for a plain alternative.
      textBytesLeft = Math.min(textBytesLeft / 2, MAX_PLAIN_TEXT_BYTES);
      return "";
    }
  }
}
