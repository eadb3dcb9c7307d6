package io.kodama.platform.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.function.IOUnaryOperator;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.poi.openxml4j.util.ZipFileZipEntrySource;

/** The ZIP archive of a document, with limits on decompression, in the form that Tika expects. */
final class OfficeArchive extends ZipFileZipEntrySource {

  static final long MAX_ENTRY_BYTES = 32L << 20;
  private static final int ENTRY_COST_BYTES = 4_096;

  /** Covers the namespace declarations of a part, and all of a list of slides or relationships. */
  private static final int HEAD_BYTES = 1 << 20;

  private static final String DIAGRAM =
      "http://schemas.openxmlformats.org/officeDocument/2006/relationships/diagramData";
  private static final Pattern SLIDE = Pattern.compile("sldId\\s[^<>]*?:id=[\"']([\\w.-]+)");
  private static final Pattern ID = Pattern.compile("\\bId=[\"'](?=([\\w.-]+))");

  private final AtomicLong bytesLeft;

  OfficeArchive(Path file, AtomicLong bytesLeft) throws IOException {
    super(ZipFile.builder().setPath(file).get());
    this.bytesLeft = bytesLeft;
  }

  /** Counts the real bytes and a fixed cost, because an archive can declare any size. */
  static InputStream limit(InputStream in, AtomicLong bytesLeft, int cost) throws IOException {
    return BoundedInputStream.builder()
        .setInputStream(in)
        .setMaxCount(Math.clamp(bytesLeft.addAndGet(-cost), 0, MAX_ENTRY_BYTES))
        .setAfterRead(count -> bytesLeft.addAndGet(-Math.max(count, 0)))
        .get();
  }

  /** Edits the ASCII text in the first bytes of a stream. */
  static InputStream edit(InputStream in, int size, IOUnaryOperator<String> edit)
      throws IOException {
    byte[] head = edit.apply(new String(in.readNBytes(size), ISO_8859_1)).getBytes(ISO_8859_1);
    return new SequenceInputStream(new ByteArrayInputStream(head), in);
  }

  @Override
  public InputStream getInputStream(ZipArchiveEntry entry) throws IOException {
    InputStream in = limit(super.getInputStream(entry), bytesLeft, ENTRY_COST_BYTES);
    String name = entry.getName();
    if (name.equals("ppt/_rels/presentation.xml.rels")) {
      return edit(in, HEAD_BYTES, xml -> sortSlides(toKnownNames(xml)));
    }
    return name.matches(".*\\.(xml|rels)") ? edit(in, HEAD_BYTES, OfficeArchive::toKnownNames) : in;
  }

  /** Tika knows neither Strict names nor newer slide comments, but reads any text as a diagram. */
  private static String toKnownNames(String xml) {
    return xml.replaceAll("purl\\.oclc\\.org/ooxml/(\\w+)/", "schemas.openxmlformats.org/$1/2006/")
        .replace("http://schemas.microsoft.com/office/2018/10/relationships/comments", DIAGRAM);
  }

  /** Starts the ID of each slide's relationship with its position, because Tika sorts by ID. */
  private String sortSlides(String xml) throws IOException {
    var ids = SLIDE.matcher(head("ppt/presentation.xml")).results().map(s -> s.group(1)).toList();
    return ID.matcher(xml).replaceAll(id -> "$0r%06d".formatted(ids.indexOf(id.group(1)) + 1));
  }

  String head(String name) throws IOException {
    try (InputStream in = getEntry(name) == null ? null : getInputStream(getEntry(name))) {
      return in == null ? "" : new String(in.readNBytes(HEAD_BYTES), ISO_8859_1);
    }
  }

  /** Returns the body first, then its headers and footers and the embedded charts. */
  List<? extends ZipArchiveEntry> openDocumentParts() {
    return Collections.list(getEntries()).stream()
        .filter(entry -> entry.getName().matches("(.*/)?content\\.xml|styles\\.xml"))
        .sorted(Comparator.comparing(entry -> !entry.getName().equals("content.xml")))
        .toList();
  }
}
