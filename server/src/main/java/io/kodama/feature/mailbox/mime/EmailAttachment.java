package io.kodama.feature.mailbox.mime;

import jakarta.mail.internet.MimePartDataSource;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** A file within an email. It can be read until the email is closed. */
public final class EmailAttachment {

  private static final Map<String, String> DEFAULT_NAMES =
      Map.of(
          "message/rfc822", "message.eml",
          "message/global", "message.eml",
          "text/rfc822-headers", "headers.txt",
          "text/plain", "text.txt",
          "text/html", "text.html",
          "text/calendar", "invite.ics",
          "image/jpeg", "image.jpg",
          "image/png", "image.png",
          "image/gif", "image.gif",
          "application/pdf", "document.pdf");

  private final MimePart part;

  EmailAttachment(MimePart part) {
    this.part = part;
  }

  /** Returns the name that the sender chose, which may contain a path, or else a generic one. */
  public String name() {
    return part.fileName().orElse(DEFAULT_NAMES.getOrDefault(contentType(), "attachment"));
  }

  /** Returns the declared media type, in lower case and without parameters. */
  public String contentType() {
    return part.type();
  }

  /** Opens the decoded content. Malformed content is decoded as far as possible. */
  public InputStream open() throws IOException {
    return new MimePartDataSource(part).getInputStream();
  }
}
