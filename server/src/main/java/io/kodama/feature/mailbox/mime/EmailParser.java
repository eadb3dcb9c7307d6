package io.kodama.feature.mailbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.model.VisibleText;
import io.kodama.platform.html.BoundedHtml;
import io.kodama.platform.html.HtmlTooLargeException;
import io.kodama.platform.html.PlainTextLine;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimePartDataSource;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses an email in bounded memory and linear time. No content makes it fail. */
public final class EmailParser {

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

  private static final Charset ISO_2022_JP = Charset.forName("x-windows-iso2022jp");
  private static final Charset EUC_JP = Charset.forName("EUC-JP");

  private static final Set<String> IDENTITY_ENCODINGS = Set.of("7bit", "8bit", "binary");
  private static final Set<String> DECODED_ENCODINGS = Set.of("base64", "quoted-printable");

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

  private final MimeReader reader;
  private final EmailHeaders headers;
  private final List<String> texts = new ArrayList<>();
  private final List<EmailAttachment> attachments = new ArrayList<>();

  private int textBytesLeft = MAX_TEXT_BYTES;
  private boolean isShortened;
  private boolean isDamaged;

  private EmailParser(MimeReader reader, EmailHeaders headers) {
    this.reader = reader;
    this.headers = headers;
  }

  /**
   * @param eml an email, or only its header. It stays open until the result is closed.
   * @throws IOException if the file cannot be read
   */
  public static ReceivedEmail parse(Path eml) throws IOException {
    var file = new EmailFile(eml);
    try {
      var reader = new MimeReader();
      MimePart email = reader.read(file);
      var parser = new EmailParser(reader, email.headers());
      parser.visit(email, Role.BODY, 0);
      return new ReceivedEmail(
          email.headers(),
          String.join("\n\n", parser.texts),
          parser.isShortened,
          parser.isDamaged || !reader.isComplete() || isMisdecoded(email.headers().subject()),
          List.copyOf(parser.attachments),
          file);
    } catch (IOException | MessagingException e) {
      file.close();
      throw new IOException("cannot read " + eml, e);
    }
  }

  private void visit(MimePart part, Role role, int depth) throws IOException {
    try {
      String encoding = part.encoding();
      if (depth <= MAX_DEPTH
          && (IDENTITY_ENCODINGS.contains(encoding) || DECODED_ENCODINGS.contains(encoding))) {
        visitByType(part, role, depth);
      } else {
        isDamaged = true;
      }
    } catch (MessagingException | IndexOutOfBoundsException malformed) {
      isDamaged = true;
    }
  }

  private void visitByType(MimePart part, Role role, int depth)
      throws IOException, MessagingException {
    String type = part.type();
    if (type.startsWith("multipart/")) {
      visitMultipart(part, role, depth + 1);
    } else if (type.equals("message/rfc822") || type.equals("message/global")) {
      attach(part, role);
      // A bounce returns an email that its recipient already knows.
      if (role != Role.FILES
          && IDENTITY_ENCODINGS.contains(part.encoding())
          && !headers.isAutomatic()) {
        visitForwarded(reader.read(part.getRawInputStream()), depth + 1);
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
        && !part.headers().keyword("Content-Disposition").equals("attachment");
  }

  private void visitMultipart(MimePart multipart, Role role, int depth) throws IOException {
    List<MimePart> parts = reader.split(multipart);
    if (parts.isEmpty()) {
      addText(multipart, role);
    }
    // The last alternative is the richest.
    boolean isChoice = multipart.type().equals("multipart/alternative");
    int before = texts.size();
    for (MimePart part : isChoice ? parts.reversed() : parts) {
      if (!isChoice || texts.size() == before) {
        visit(part, role, depth);
      } else if (role != Role.FORWARDED) {
        visit(part, Role.FILES, depth);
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
    try (InputStream in = new MimePartDataSource(part).getInputStream()) {
      byte[] bytes = in.readNBytes(Math.min(maxBytes, textBytesLeft));
      textBytesLeft -= bytes.length;
      isShortened |= in.read() >= 0;
      String charset = MimeUtility.javaCharset(part.parameter("charset"));
      String text = decode(bytes, Charset.forName(charset, UTF_8));
      isDamaged |= isMisdecoded(text);
      return text.contains("\0\0") ? "" : UntrustedText.clean(text);
    }
  }

  /**
   * Bounces from au label EUC-JP or UTF-8 as ISO-2022-JP, and those from Domino omit that label.
   */
  private static String decode(byte[] bytes, Charset declared) {
    return Stream.of(declared, UTF_8, ISO_2022_JP, EUC_JP)
        .map(charset -> new String(bytes, charset))
        .filter(text -> !isMisdecoded(text))
        .findFirst()
        .orElseGet(() -> new String(bytes, declared));
  }

  /** An escape character is left if JIS text has the wrong label. */
  private static boolean isMisdecoded(String text) {
    return text.contains("\uFFFD") || text.contains("\u001B") || text.contains("\0\0");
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
