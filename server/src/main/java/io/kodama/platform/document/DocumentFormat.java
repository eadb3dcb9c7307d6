package io.kodama.platform.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kodama.platform.media.ContentType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** The formats whose text can be extracted. */
public enum DocumentFormat {
  PDF(256),
  OFFICE(256),
  EMAIL(256),
  HTML(16),
  TEXT(4);

  /** The number of leading bytes that {@link #detect} needs. */
  public static final int HEAD_BYTES = 1024;

  /** The signatures of ZIP, OLE, RTF, and Excel 2 to 4. */
  private static final Pattern OFFICE_SIGNATURE =
      Pattern.compile("PK\\x03\\x04|\\xD0\\xCF\\x11\\xE0|\\{\\\\rtf|\\x09.[\\x04\\x06]\\x00");

  private static final Pattern ANSI_ESCAPE = Pattern.compile("\\e(?:\\[[0-?]*+|\\()[@-~]");

  /** A larger PDF or Office file is skipped. Of any other file, only the start is read. */
  private final int maxBytes;

  DocumentFormat(int maxMebibytes) {
    maxBytes = maxMebibytes << 20;
  }

  /**
   * Selects the parser of a file. Only compares signatures, so the server may call it.
   *
   * @param type the stored media type
   */
  public static Optional<DocumentFormat> detect(byte[] head, String type, String name, long size) {
    String start = new String(head, ISO_8859_1);
    boolean isOffice = OFFICE_SIGNATURE.matcher(start).lookingAt();
    if (isOffice || start.startsWith("%PDF-") || type.equals("application/pdf")) {
      return Optional.of(isOffice ? OFFICE : PDF).filter(format -> size <= format.maxBytes);
    }
    String byName = ContentType.ofExtension(name);
    // Notes that start with "From:" or "Date:" also have the type of an email.
    if ((ContentType.isText(byName) ? byName : type).matches("message/rfc822|multipart/related")) {
      return Optional.of(EMAIL);
    }
    boolean isGeneric = type.equals("application/octet-stream") || type.equals("text/plain");
    if ((isGeneric ? byName : type).matches("text/html|application/xhtml\\+xml")) {
      return Optional.of(HTML);
    }
    boolean isText = ContentType.isText(type) && !type.equals("application/postscript");
    return (isGeneric || isText) && size > 0 ? Optional.of(TEXT) : Optional.empty();
  }

  /** Returns how many leading bytes of a file the parser may read. */
  public long bytesToRead(long size) {
    return Math.min(size, maxBytes);
  }

  /**
   * Parses a file. A damaged, encrypted or oversized file yields the text up to the problem. A
   * malicious file can exhaust time and memory, so the server must not call this.
   *
   * @param sink receives the arguments of {@link DocumentText#add} as soon as a passage is complete
   * @return whether the parser reached the end of the file or the text limit
   */
  public boolean extract(Path file, BiConsumer<Integer, String> sink) {
    PassageWriter out = new PassageWriter(sink);
    try {
      write(file, "", out);
      return true;
    } catch (Exception | StackOverflowError | AssertionError e) {
      return out.isFull();
    } finally {
      out.finish();
    }
  }

  /** The charset is empty, or the one that an email declares for a part. */
  void write(Path file, String charset, PassageWriter out) throws Exception {
    switch (this) {
      case PDF -> PdfText.extract(file, out);
      case OFFICE, EMAIL -> TikaText.extract(file, out);
      case HTML -> HtmlText.extract(decode(file, charset), out);
      case TEXT -> ANSI_ESCAPE.splitAsStream(decode(file, charset)).forEach(out::append);
    }
  }

  /** Returns an empty string for binary data, which has many control characters. */
  private String decode(Path file, String charset) throws IOException {
    String text;
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(maxBytes);
      boolean isPlain = this == TEXT && charset.isEmpty();
      String type = "text/html; charset=" + charset;
      text = isPlain ? DetectedText.ofPlainText(bytes) : DetectedText.ofHtml(bytes, type);
    }
    long controls = text.chars().filter(c -> c < ' ' && "\t\n\f\r\033".indexOf(c) < 0).count();
    return controls > 2 + text.length() / 32 ? "" : text;
  }
}
