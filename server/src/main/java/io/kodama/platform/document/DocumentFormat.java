package io.kodama.platform.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kodama.platform.media.ContentType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** The formats whose text can be extracted. */
public enum DocumentFormat {
  PDF,
  /** A ZIP archive, which has text if it is an Office Open XML or OpenDocument file. */
  OFFICE,
  HTML,
  TEXT;

  /** The number of leading bytes that {@link #detect} needs. */
  public static final int HEAD_BYTES = 1024;

  /** A larger PDF or ZIP file is skipped, because its index is at its end. */
  private static final long MAX_FILE_BYTES = 256L << 20;

  /** The rest of an HTML or text file is ignored. */
  private static final int MAX_TEXT_BYTES = 16 << 20;

  private static final Set<String> HTML_TYPES = Set.of("text/html", "application/xhtml+xml");

  /** These count as text, but consist mostly of commands. */
  private static final Set<String> PRINTER_TYPES =
      Set.of("application/rtf", "application/postscript");

  /**
   * Selects the parser of a file. Only compares signatures, so the server may call it.
   *
   * @param type the stored media type
   */
  public static Optional<DocumentFormat> detect(byte[] head, String type, String name, long size) {
    String start = new String(head, ISO_8859_1);
    boolean isZip = start.startsWith("PK\3\4");
    if (isZip || start.startsWith("%PDF-") || type.equals("application/pdf")) {
      return size > MAX_FILE_BYTES ? Optional.empty() : Optional.of(isZip ? OFFICE : PDF);
    }
    boolean isGeneric = type.equals("application/octet-stream") || type.equals("text/plain");
    if (HTML_TYPES.contains(isGeneric ? ContentType.ofExtension(name) : type)) {
      return Optional.of(HTML);
    }
    boolean isText = isGeneric || (ContentType.isText(type) && !PRINTER_TYPES.contains(type));
    return isText && size > 0 ? Optional.of(TEXT) : Optional.empty();
  }

  /** Returns how many leading bytes of a file the parser may read. */
  public long bytesToRead(long size) {
    return this == HTML || this == TEXT ? Math.min(size, MAX_TEXT_BYTES) : size;
  }

  /**
   * Prepares a process that extracts text and renders nothing. Affects all of its PDF documents.
   */
  public static void configureProcess() {
    BundledFontMapper.install();
  }

  /**
   * Parses a file. A damaged, encrypted or oversized file yields the text up to the problem. A
   * malicious file can exhaust time and memory, so the server must not call this.
   */
  public void extract(Path file, PassageSink sink) {
    PassageWriter out = new PassageWriter(sink);
    try {
      switch (this) {
        case PDF -> PdfText.extract(file, out);
        case OFFICE -> extractArchive(file, out);
        case HTML ->
            HtmlText.extract(unlessBinary(DetectedText.ofHtml(readStart(file), "text/html")), out);
        case TEXT -> out.append(unlessBinary(DetectedText.ofPlainText(readStart(file))));
      }
    } catch (IOException | RuntimeException | StackOverflowError e) {
      // The file is unreadable from here on, or the writer is full.
    }
    out.finish();
  }

  private static void extractArchive(Path file, PassageWriter out) throws IOException {
    try (XmlArchive archive = new XmlArchive(file)) {
      if (archive.contains(OpenDocumentText.CONTENT)) {
        OpenDocumentText.extract(archive, out);
      } else {
        new OfficeOpenXmlText(archive, out).extract();
      }
    }
  }

  /** Returns an empty string for binary data, which has many control characters. */
  private static String unlessBinary(String text) {
    long controls = text.chars().filter(c -> c < ' ' && "\t\n\f\r\033".indexOf(c) < 0).count();
    return controls > 2 + text.length() / 32 ? "" : text;
  }

  private static byte[] readStart(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(MAX_TEXT_BYTES);
    }
  }
}
