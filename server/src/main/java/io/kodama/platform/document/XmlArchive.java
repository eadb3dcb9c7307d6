package io.kodama.platform.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Streams the XML entries of a ZIP archive, without DTDs and with limits on decompression. */
final class XmlArchive implements Closeable {

  static final long MAX_ENTRY_BYTES = 32L << 20;
  static final int MAX_ENTRIES = 10_000;
  private static final long MAX_TOTAL_BYTES = 128L << 20;
  private static final int MAX_DEPTH = 1_000;

  /** Receives elements by their local names, which all versions of a format share. */
  interface Handler {
    void start(String name, XMLStreamReader element);

    default void end(String name) {}

    /** Receives a piece of text. One text node can arrive in several pieces. */
    default void text(String text) {}
  }

  private final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
  private final ZipFile zip;
  private long bytesLeft = MAX_TOTAL_BYTES;
  private int entriesLeft = MAX_ENTRIES;

  XmlArchive(Path file) throws IOException {
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
    // Without a DTD, these would only limit the number of references such as &amp;.
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
    factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
    zip = new ZipFile(file.toFile(), ISO_8859_1); // accepts any name that is not marked as UTF-8
  }

  boolean contains(String name) {
    return zip.getEntry(name) != null;
  }

  /**
   * Reads an entry up to its end, its first error or a limit. Does nothing if it is missing.
   *
   * @param skipped the elements that are ignored with their content
   */
  void read(String name, Set<String> skipped, Handler handler) {
    ZipEntry entry = zip.getEntry(name);
    if (entry == null || entriesLeft == 0) {
      return;
    }
    entriesLeft--;
    try (InputStream in = zip.getInputStream(entry)) {
      parse(factory.createXMLStreamReader(new LimitedStream(in)), skipped, handler);
    } catch (IOException | XMLStreamException e) {
      // The other entries may be intact.
    }
  }

  private static void parse(XMLStreamReader xml, Set<String> skipped, Handler handler)
      throws XMLStreamException {
    int skippedDepth = 0;
    while (xml.hasNext()) {
      int event = xml.next();
      if (event == XMLStreamConstants.START_ELEMENT) {
        if (skippedDepth > 0 || skipped.contains(xml.getLocalName())) {
          skippedDepth++;
        } else {
          handler.start(xml.getLocalName(), xml);
        }
      } else if (event == XMLStreamConstants.END_ELEMENT) {
        if (skippedDepth > 0) {
          skippedDepth--;
        } else {
          handler.end(xml.getLocalName());
        }
      } else if (event == XMLStreamConstants.CHARACTERS && skippedDepth == 0) {
        handler.text(xml.getText());
      }
    }
  }

  /** Returns an attribute of any namespace, or an empty string. */
  static String attribute(XMLStreamReader element, String name) {
    String value = element.getAttributeValue(null, name);
    return value == null ? "" : value;
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }

  /** Ends at a limit. It counts the real bytes, because an archive can declare any size. */
  private final class LimitedStream extends InputStream {
    private final InputStream in;
    private long entryBytesLeft = MAX_ENTRY_BYTES;

    LimitedStream(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      long allowed = Math.min(entryBytesLeft, bytesLeft);
      int count = allowed == 0 ? -1 : in.read(buffer, offset, (int) Math.min(length, allowed));
      entryBytesLeft -= Math.max(count, 0);
      bytesLeft -= Math.max(count, 0);
      return count;
    }
  }
}
