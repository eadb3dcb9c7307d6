package io.kodama.platform.media;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Overwrites the GPS properties of XMP with spaces, which leaves the XML well-formed and its length
 * unchanged. Each vendor has its own namespace, so a property is recognized by its name alone, as
 * an attribute or as an element. Linear in the number of bytes.
 */
final class XmpGpsStripper {

  /** For example exif:GPSLatitude, drone-dji:GpsLongtitude, drone-dji:LRFTargetLat, geo:long. */
  private static final Pattern LOCATION =
      Pattern.compile(
          "(?i:gps|latitude|longt?itude|altitude|coordinates)"
              + "|(?:Lat|Lon|Lng|Long|[:_](?:lat|lon|lng|long))$");

  private static final int MAX_NAME_LENGTH = 128;

  private static final byte[] NAMESPACE = "xmlns".getBytes(ISO_8859_1);
  private static final byte[] EXIF_GPS = "exif:GPS".getBytes(ISO_8859_1);

  /** JPEG stores XMP of more than 64 KiB in several segments with this signature. */
  private static final byte[] EXTENSION =
      "http://ns.adobe.com/xmp/extension/\0".getBytes(ISO_8859_1);

  /** The segment length, the signature, a digest, the total length and the offset. */
  private static final int EXTENSION_HEADER = 2 + EXTENSION.length + 32 + 4 + 4;

  private static final int MAX_EXTENSIONS = 1_000;

  private XmpGpsStripper() {}

  /** Finds XMP anywhere in the bytes. Returns whether it had a location. */
  static boolean strip(ByteBuffer bytes, ScrubBudget budget) {
    boolean found =
        MetadataFragments.edit(extensions(bytes), budget, XmpGpsStripper::stripTextRuns);
    found |= stripTextRuns(bytes);
    return found;
  }

  private static List<ByteBuffer> extensions(ByteBuffer bytes) {
    List<ByteBuffer> pieces = new ArrayList<>();
    for (int i = 2; i < bytes.limit() && pieces.size() < MAX_EXTENSIONS; i++) {
      if (bytes.get(i) == 'h' && GpsStripper.startsWith(bytes, i, EXTENSION)) {
        int segment = i - 2;
        int length = bytes.getShort(segment) & 0xFFFF;
        if (length > EXTENSION_HEADER && length <= bytes.limit() - segment) {
          pieces.add(bytes.slice(segment + EXTENSION_HEADER, length - EXTENSION_HEADER));
          i = segment + length;
        }
      }
    }
    return pieces;
  }

  /** XMP is a run of UTF-8 text that declares a namespace. Nothing outside the run is written. */
  private static boolean stripTextRuns(ByteBuffer bytes) {
    boolean found = false;
    for (int i = 0; i < bytes.limit(); i++) {
      byte first = bytes.get(i);
      if ((first == 'x' && GpsStripper.startsWith(bytes, i, NAMESPACE))
          || (first == 'e' && GpsStripper.startsWith(bytes, i, EXIF_GPS))) {
        int start = i;
        while (start > 0 && isText(bytes.get(start - 1))) {
          start--;
        }
        while (i < bytes.limit() && isText(bytes.get(i))) {
          i++;
        }
        found |= stripXml(bytes.slice(start, i - start));
      }
    }
    return found;
  }

  private static boolean stripXml(ByteBuffer xml) {
    boolean found = false;
    for (int at = 0; at < xml.limit(); ) {
      int end = at;
      while (end < xml.limit() && isInName(xml.get(end))) {
        end++;
      }
      int next = end > at && end - at <= MAX_NAME_LENGTH ? blankProperty(xml, at, end) : -1;
      found |= next >= 0;
      at = next >= 0 ? next : Math.max(end, at + 1);
    }
    return found;
  }

  /** Blanks the location property with the name in this range. Returns its end, or -1 for none. */
  private static int blankProperty(ByteBuffer xml, int start, int end) {
    boolean isElement = start > 0 && xml.get(start - 1) == '<';
    int equals = skipSpaces(xml, end);
    if (!isElement && (equals == xml.limit() || xml.get(equals) != '=')) {
      return -1;
    }
    byte[] letters = new byte[end - start];
    xml.get(start, letters);
    String name = new String(letters, ISO_8859_1);
    if (name.startsWith("xmlns") || !LOCATION.matcher(":" + name).find()) {
      return -1;
    }
    if (isElement) {
      int content = after(xml, end, ">");
      boolean isEmpty = xml.get(content - 2) == '/';
      return blank(
          xml, start - 1, isEmpty ? content : after(xml, after(xml, content, "</" + name), ">"));
    }
    int value = skipSpaces(xml, equals + 1);
    char quote = value < xml.limit() ? (char) xml.get(value) : 0;
    return quote == '"' || quote == '\''
        ? blank(xml, start, after(xml, value + 1, String.valueOf(quote)))
        : -1;
  }

  /** Returns the position after the next occurrence of the text, or the limit. */
  private static int after(ByteBuffer xml, int from, String text) {
    byte[] pattern = text.getBytes(ISO_8859_1);
    for (int i = from; i < xml.limit(); i++) {
      if (GpsStripper.startsWith(xml, i, pattern)) {
        return i + pattern.length;
      }
    }
    return xml.limit();
  }

  private static int blank(ByteBuffer xml, int from, int to) {
    for (int i = from; i < to; i++) {
      xml.put(i, (byte) ' ');
    }
    return to;
  }

  private static int skipSpaces(ByteBuffer xml, int from) {
    int at = from;
    while (at < xml.limit() && (xml.get(at) & 0xFF) <= ' ') {
      at++;
    }
    return at;
  }

  private static boolean isText(byte b) {
    return b >= ' ' || b < -1 || b == '\n' || b == '\r' || b == '\t';
  }

  private static boolean isInName(byte b) {
    return b > 0 && (Character.isLetterOrDigit(b) || b == ':' || b == '-' || b == '_' || b == '.');
  }
}
