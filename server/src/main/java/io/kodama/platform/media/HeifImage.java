package io.kodama.platform.media;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses an HEIC or AVIF file (ISO 23008-12), the photo format of phones. The file consists of
 * items, one for the image and others for metadata, and of properties that describe how they are
 * displayed. No image data is decoded.
 */
public final class HeifImage {

  // box types
  private static final int BRANDS = name("ftyp");
  private static final int META = name("meta");
  private static final int PRIMARY_ITEM = name("pitm");
  private static final int ITEMS = name("iinf");
  private static final int ITEM = name("infe");
  private static final int ITEM_LOCATIONS = name("iloc");
  private static final int DATA = name("idat");
  private static final int PROPERTIES = name("iprp");
  private static final int PROPERTY_CONTAINER = name("ipco");
  private static final int PROPERTY_ASSOCIATIONS = name("ipma");
  private static final int SIZE = name("ispe");
  private static final int CLEAN_APERTURE = name("clap");
  private static final int ROTATION = name("irot");

  private static final int EXIF = name("Exif");
  private static final int MAX_SIDE = 100_000;

  /** A phone photo has a few hundred boxes, totalling a few kilobytes. */
  private static final int MAX_BOXES = 10_000;

  private static final int MAX_META_BYTES = 1 << 20;

  private final ByteBuffer file;
  private final ByteBuffer meta;

  private HeifImage(ByteBuffer file, ByteBuffer meta) {
    this.file = file;
    this.meta = meta;
  }

  /**
   * The display size in pixels, after cropping and rotation.
   *
   * @param width at least 1, like the height
   */
  public record Size(int width, int height) {}

  /**
   * Returns the display size, or empty for other formats and files that do not state it. Never
   * throws because of the content.
   */
  public static Optional<Size> size(Path path) throws IOException {
    try (Arena arena = Arena.ofConfined();
        FileChannel channel = FileChannel.open(path)) {
      if (channel.size() > Integer.MAX_VALUE - 8) {
        return Optional.empty();
      }
      ByteBuffer file =
          channel
              .map(MapMode.READ_ONLY, 0, channel.size(), arena)
              .asByteBuffer()
              .asReadOnlyBuffer();
      Optional<HeifImage> image = of(file);
      return image.isEmpty() ? Optional.empty() : image.get().size();
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      return Optional.empty(); // the file is truncated
    }
  }

  /**
   * @return true if a GPS location was removed from the Exif data; false also for other formats
   */
  static boolean stripGps(ByteBuffer file, ScrubBudget budget) {
    try {
      Optional<HeifImage> image = of(file);
      boolean found = false;
      for (List<ByteBuffer> exif : image.map(HeifImage::exif).orElse(List.of())) {
        found |= MetadataFragments.edit(exif, budget, whole -> stripExifGps(whole, budget));
      }
      return found;
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      return false; // the file is truncated and cannot be displayed
    }
  }

  private static Optional<HeifImage> of(ByteBuffer file) {
    Map<Integer, ByteBuffer> boxes = boxes(file);
    ByteBuffer meta = boxes.get(META);
    return boxes.containsKey(BRANDS) && meta != null && meta.limit() <= MAX_META_BYTES
        ? Optional.of(new HeifImage(file, from(meta, 4)))
        : Optional.empty();
  }

  private static int name(String letters) {
    return (letters.charAt(0) << 24)
        | (letters.charAt(1) << 16)
        | (letters.charAt(2) << 8)
        | letters.charAt(3);
  }

  /** Returns the content of the first box of each type. */
  private static Map<Integer, ByteBuffer> boxes(ByteBuffer bytes) {
    Map<Integer, ByteBuffer> found = new HashMap<>();
    for (Box box : listBoxes(bytes)) {
      found.putIfAbsent(box.name(), box.content());
    }
    return found;
  }

  private record Box(int name, ByteBuffer content) {}

  private static List<Box> listBoxes(ByteBuffer bytes) {
    List<Box> found = new ArrayList<>();
    for (long at = 0; at + 8 <= bytes.limit() && found.size() < MAX_BOXES; ) {
      int from = (int) at;
      long length = bytes.getInt(from) & 0xFFFFFFFFL;
      int header = 8;
      if (length == 1) {
        length = bytes.getLong(from + 8);
        header = 16;
      } else if (length == 0) {
        length = bytes.limit() - at;
      }
      if (length < header || length > bytes.limit() - at) {
        break;
      }
      found.add(new Box(bytes.getInt(from + 4), bytes.slice(from + header, (int) length - header)));
      at += length;
    }
    return found;
  }

  private static ByteBuffer from(ByteBuffer bytes, int start) {
    return bytes.slice(start, bytes.limit() - start);
  }

  /** Reads an unsigned number of the given size, which depends on the box version. */
  private static long readUnsigned(ByteBuffer bytes, int size) {
    long number = 0;
    for (int i = 0; i < size; i++) {
      number = (number << 8) | (bytes.get() & 0xFF);
    }
    return number;
  }

  private Optional<Size> size() {
    Map<Integer, ByteBuffer> boxes = boxes(meta);
    ByteBuffer primary = boxes.get(PRIMARY_ITEM);
    ByteBuffer properties = boxes.get(PROPERTIES);
    if (primary == null || properties == null) {
      return Optional.empty();
    }
    long image = readUnsigned(from(primary, 4), primary.get(0) == 0 ? 2 : 4);
    long width = 0;
    long height = 0;
    boolean isRotated = false;
    for (Box property : properties(boxes(properties), image)) {
      ByteBuffer value = property.content();
      if (property.name() == SIZE) {
        width = value.getInt(4);
        height = value.getInt(8);
      } else if (property.name() == CLEAN_APERTURE) {
        width = value.getInt(0) / Math.max(1, value.getInt(4));
        height = value.getInt(8) / Math.max(1, value.getInt(12));
      } else if (property.name() == ROTATION) {
        isRotated = (value.get(0) & 1) == 1;
      }
    }
    if (width < 1 || height < 1 || width > MAX_SIDE || height > MAX_SIDE) {
      return Optional.empty();
    }
    return Optional.of(
        isRotated ? new Size((int) height, (int) width) : new Size((int) width, (int) height));
  }

  /** Returns the properties of an item, in the order in which they apply. */
  private static List<Box> properties(Map<Integer, ByteBuffer> boxes, long item) {
    ByteBuffer associations = boxes.get(PROPERTY_ASSOCIATIONS);
    ByteBuffer container = boxes.get(PROPERTY_CONTAINER);
    List<Box> own = new ArrayList<>();
    if (associations == null || container == null) {
      return own;
    }
    List<Box> all = listBoxes(container);
    int version = associations.get(0);
    boolean isWide = (associations.get(3) & 1) == 1;
    ByteBuffer entries = from(associations, 4);
    for (long left = readUnsigned(entries, 4); left > 0; left--) {
      boolean matches = readUnsigned(entries, version == 0 ? 2 : 4) == item;
      for (int count = entries.get() & 0xFF; count > 0; count--) {
        int index = (int) readUnsigned(entries, isWide ? 2 : 1) & (isWide ? 0x7FFF : 0x7F);
        if (matches && index > 0 && index <= all.size()) {
          own.add(all.get(index - 1));
        }
      }
    }
    return own;
  }

  /** Returns the extents of each Exif item. */
  private List<List<ByteBuffer>> exif() {
    Map<Integer, ByteBuffer> boxes = boxes(meta);
    ByteBuffer items = boxes.get(ITEMS);
    ByteBuffer locations = boxes.get(ITEM_LOCATIONS);
    List<List<ByteBuffer>> found = new ArrayList<>();
    if (items == null || locations == null) {
      return found;
    }
    Map<Long, List<ByteBuffer>> extents = extents(locations, boxes.get(DATA));
    for (Box item : listBoxes(from(items, items.get(0) == 0 ? 6 : 8))) {
      ByteBuffer info = item.content();
      int version = info.get(0);
      if (item.name() != ITEM || version < 2) {
        continue;
      }
      int idBytes = version == 2 ? 2 : 4;
      if (info.getInt(4 + idBytes + 2) == EXIF) {
        found.add(extents.getOrDefault(readUnsigned(from(info, 4), idBytes), List.of()));
      }
    }
    return found;
  }

  /** Returns the extents of each item, which are in the file or in the {@code idat} box. */
  private Map<Long, List<ByteBuffer>> extents(ByteBuffer locations, @Nullable ByteBuffer data) {
    int version = locations.get(0);
    ByteBuffer entries = from(locations, 4);
    int sizes = (int) readUnsigned(entries, 2);
    int offsetBytes = (sizes >> 12) & 0xF;
    int lengthBytes = (sizes >> 8) & 0xF;
    int baseBytes = (sizes >> 4) & 0xF;
    int indexBytes = version == 0 ? 0 : sizes & 0xF;
    Map<Long, List<ByteBuffer>> found = new HashMap<>();
    if (lengthBytes == 0) {
      return found; // the extents have no length
    }
    for (long left = readUnsigned(entries, version < 2 ? 2 : 4); left > 0; left--) {
      long item = readUnsigned(entries, version < 2 ? 2 : 4);
      boolean isInside = version > 0 && (readUnsigned(entries, 2) & 0xF) == 1;
      readUnsigned(entries, 2); // data reference index, assumed to be this file
      long base = readUnsigned(entries, baseBytes);
      ByteBuffer source = isInside ? data : file;
      List<ByteBuffer> extents = new ArrayList<>();
      for (long count = readUnsigned(entries, 2); count > 0; count--) {
        readUnsigned(entries, indexBytes);
        long from = base + readUnsigned(entries, offsetBytes);
        long length = readUnsigned(entries, lengthBytes);
        if (source != null && from >= 0 && length > 0 && length <= source.limit() - from) {
          extents.add(source.slice((int) from, (int) length));
        }
      }
      found.put(item, extents);
    }
    return found;
  }

  /** An Exif item is a four-byte offset, followed by TIFF data at that offset. */
  private static boolean stripExifGps(ByteBuffer exif, ScrubBudget budget) {
    long start = exif.limit() < 8 ? Long.MAX_VALUE : 4 + (exif.getInt(0) & 0xFFFFFFFFL);
    return start <= exif.limit() && TiffGpsStripper.strip(exif, (int) start, budget);
  }
}
