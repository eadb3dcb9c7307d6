package io.kodama.feature.mailbox.mime;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.util.BASE64DecoderStream;
import org.eclipse.angus.mail.util.QPDecoderStream;

/** An email or one of its parts (RFC 2045 and 2046). The body stays in the file. */
final class MimePart {

  private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]{1,50}/[\\w.+-]{1,100}");
  private static final Set<String> IDENTITY_ENCODINGS = Set.of("", "7bit", "8bit", "binary");

  private final EmailHeaders headers;
  private final boolean hasAllHeaders;
  private final FileRange body;
  private final MimeField contentType;
  private final MimeField disposition;
  private final String encoding;

  private MimePart(HeaderBlock header, FileRange body, String type) {
    this.headers = header.headers();
    this.hasAllHeaders = header.isComplete();
    this.body = body;
    this.contentType = MimeField.parse(headers.raw("Content-Type").orElse(type));
    this.disposition = headers.field("Content-Disposition");
    this.encoding = headers.field("Content-Transfer-Encoding").value();
  }

  /**
   * @param defaultType applies if the part has no Content-Type
   */
  static MimePart read(FileRange range, String defaultType) throws IOException {
    try (var lines = new LineScanner(range.open(), range.from())) {
      HeaderBlock header = HeaderBlock.read(lines);
      return new MimePart(header, range.between(header.end(), range.to()), defaultType);
    }
  }

  EmailHeaders headers() {
    return headers;
  }

  /** Returns whether the header and the transfer encoding are understood. */
  boolean isIntact() {
    return hasAllHeaders
        && (!isEncoded() || encoding.equals("base64") || encoding.equals("quoted-printable"));
  }

  /** Returns the media type. An invalid one counts as plain text (RFC 2045, 5.2). */
  String type() {
    return MEDIA_TYPE.matcher(contentType.value()).matches() ? contentType.value() : "text/plain";
  }

  /** Returns a parameter of Content-Type in lower case, or an empty string. */
  String parameter(String name) {
    return contentType.raw(name).toLowerCase(Locale.ROOT);
  }

  Optional<String> fileName() {
    return disposition.text("filename").or(() -> contentType.text("name"));
  }

  boolean isAttachment() {
    return disposition.value().equals("attachment");
  }

  boolean isEncoded() {
    return !IDENTITY_ENCODINGS.contains(encoding);
  }

  FileRange body() {
    return body;
  }

  /** Opens the body and removes its transfer encoding. */
  InputStream open() throws IOException {
    return switch (encoding) {
      case "base64" -> new BASE64DecoderStream(body.open(), true);
      case "quoted-printable" -> new QPDecoderStream(body.open());

      default -> body.open();
    };
  }

  /**
   * The parts of a multipart body.
   *
   * @param isComplete whether the closing boundary was reached
   */
  record Children(List<FileRange> ranges, boolean isComplete) {}

  /** Returns up to {@code limit} parts. */
  Children split(int limit) throws IOException {
    String delimiter = "--" + contentType.raw("boundary").trim();
    String closing = delimiter + "--";
    List<FileRange> ranges = new ArrayList<>();
    long start = -1;
    long previousEnd = 0;
    try (var lines = new LineScanner(body.open(), body.from())) {
      while (ranges.size() < limit && lines.advance()) {
        String line = lines.startsWith('-') ? lines.text().trim() : "";
        if (line.equals(delimiter) || line.equals(closing)) {
          if (start >= 0) {
            ranges.add(body.between(start, previousEnd));
          }
          if (line.equals(closing)) {
            return new Children(ranges, true);
          }
          start = lines.next();
        }
        previousEnd = lines.end();
      }
    }
    if (start >= 0 && ranges.size() < limit) {
      ranges.add(body.between(start, body.to()));
    }
    return new Children(ranges, false);
  }
}
