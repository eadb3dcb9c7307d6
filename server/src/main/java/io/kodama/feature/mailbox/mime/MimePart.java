package io.kodama.feature.mailbox.mime;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.ParseException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * An email or one of its parts. The body stays in the file. For some malformed headers, Angus Mail
 * throws {@link IndexOutOfBoundsException}.
 */
final class MimePart extends MimeBodyPart {

  private final ContentType contentType;

  MimePart(InternetHeaders headers, InputStream sharedBody) throws MessagingException {
    super(headers, null);
    this.contentStream = sharedBody;
    this.contentType = parseType();
  }

  /** An invalid type counts as plain text (RFC 2045, 5.2). */
  private ContentType parseType() throws MessagingException {
    try {
      return new ContentType(getContentType());
    } catch (ParseException | IndexOutOfBoundsException invalid) {
      removeHeader("Content-Type");
      return new ContentType("text", "plain", null);
    }
  }

  EmailHeaders headers() {
    return new EmailHeaders(headers);
  }

  /** Returns the media type in lower case. */
  String type() {
    return contentType.getBaseType().toLowerCase(Locale.ROOT);
  }

  /** Returns a parameter of Content-Type in lower case, or an empty string. */
  String parameter(String name) {
    return Objects.toString(contentType.getParameter(name), "").toLowerCase(Locale.ROOT);
  }

  /** Also decodes RFC 2047, which many clients use here instead of RFC 2231. */
  Optional<String> fileName() {
    try {
      return Optional.ofNullable(getFileName())
          .map(name -> EmailHeaders.decode(name).strip())
          .filter(name -> !name.isEmpty());
    } catch (MessagingException | IndexOutOfBoundsException invalid) {
      return Optional.empty();
    }
  }

  /** Returns the transfer encoding in lower case. */
  String encoding() throws MessagingException {
    return Objects.toString(getEncoding(), "7bit").toLowerCase(Locale.ROOT);
  }
}
