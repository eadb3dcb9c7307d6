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
public final class HeifPicture {

  // box types
  private static final int BRANDS = name("ftyp");
  private static final int META = name("meta");
  private static final int PRIMARY_ITEM = name("pitm");
  private static final int ITEMS = name("iinf");
  private static final int ITEM = name("infe");
  private static final int PLACES = name("iloc");
  private static final int DATA = name("idat");
  private static final int PROPERTIES = name("iprp");
  private static final int ALL_PROPERTIES = name("ipco");
  private static final int OWN_PROPERTIES = name("ipma");
  private static final int SIZE = name("ispe");
  private static final int PART = name("clap");
  private static final int TURN = name("irot");

  private static final int EXIF = name("Exif");
  private static final int MAX_SIDE = 100_000;

  /** A phone photo has a few hundred boxes, totalling a few kilobytes. */
  private static final int MAX_BOXES = 10_000;

  private static final int MAX_META_BYTES = 1 << 20;

  private final ByteBuffer file;
  private final ByteBuffer meta;

  private HeifPicture(ByteBuffer file, ByteBuffer meta) {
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
      Optional<HeifPicture> picture = of(file);
      return picture.isEmpty() ? Optional.empty() : picture.get().size();
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      return Optional.empty(); // the file is truncated
    }
  }

  /**
   * @return true if a GPS location was removed from the Exif data; false also for other formats
   */
  static boolean removePlaces(ByteBuffer file, ScrubBudget budget) {
    try {
      Optional<HeifPicture> picture = of(file);
      boolean found = false;
      for (List<ByteBuffer> exif : picture.map(HeifPicture::exif).orElse(List.of())) {
        found |= Fragments.edit(exif, budget, whole -> removePlace(whole, budget));
      }
      return found;
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      return false; // the file is truncated and cannot be displayed
    }
  }

  private static Optional<HeifPicture> of(ByteBuffer file) {
    Map<Integer, ByteBuffer> boxes = boxes(file);
    ByteBuffer meta = boxes.get(META);
    return boxes.containsKey(BRANDS) && meta != null && meta.limit() <= MAX_META_BYTES
        ? Optional.of(new HeifPicture(file, from(meta, 4)))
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
    for (Box box : all(bytes)) {
      found.putIfAbsent(box.name(), box.content());
    }
    return found;
  }

  private record Box(int name, ByteBuffer content) {}

  private static List<Box> all(ByteBuffer bytes) {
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
  private static long number(ByteBuffer bytes, int size) {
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
    long picture = number(from(primary, 4), primary.get(0) == 0 ? 2 : 4);
    long width = 0;
    long height = 0;
    boolean isOnItsSide = false;
    for (Box property : properties(boxes(properties), picture)) {
      ByteBuffer value = property.content();
      if (property.name() == SIZE) {
        width = value.getInt(4);
        height = value.getInt(8);
      } else if (property.name() == PART) {
        width = value.getInt(0) / Math.max(1, value.getInt(4));
        height = value.getInt(8) / Math.max(1, value.getInt(12));
      } else if (property.name() == TURN) {
        isOnItsSide = (value.get(0) & 1) == 1;
      }
    }
    if (width < 1 || height < 1 || width > MAX_SIDE || height > MAX_SIDE) {
      return Optional.empty();
    }
    return Optional.of(
        isOnItsSide ? new Size((int) height, (int) width) : new Size((int) width, (int) height));
  }

  /** Returns the properties of an item, in the order in which they apply. */
  private static List<Box> properties(Map<Integer, ByteBuffer> boxes, long item) {
    ByteBuffer owners = boxes.get(OWN_PROPERTIES);
    ByteBuffer container = boxes.get(ALL_PROPERTIES);
    List<Box> own = new ArrayList<>();
    if (owners == null || container == null) {
      return own;
    }
    List<Box> all = all(container);
    int version = owners.get(0);
    boolean isWide = (owners.get(3) & 1) == 1;
    ByteBuffer entries = from(owners, 4);
    for (long left = number(entries, 4); left > 0; left--) {
      boolean isIts = number(entries, version == 0 ? 2 : 4) == item;
      for (int count = entries.get() & 0xFF; count > 0; count--) {
        int index = (int) number(entries, isWide ? 2 : 1) & (isWide ? 0x7FFF : 0x7F);
        if (isIts && index > 0 && index <= all.size()) {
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
    ByteBuffer places = boxes.get(PLACES);
    List<List<ByteBuffer>> found = new ArrayList<>();
    if (items == null || places == null) {
      return found;
    }
    Map<Long, List<ByteBuffer>> pieces = pieces(places, boxes.get(DATA));
    for (Box item : all(from(items, items.get(0) == 0 ? 6 : 8))) {
      ByteBuffer about = item.content();
      int version = about.get(0);
      if (item.name() != ITEM || version < 2) {
        continue;
      }
      int idBytes = version == 2 ? 2 : 4;
      if (about.getInt(4 + idBytes + 2) == EXIF) {
        found.add(pieces.getOrDefault(number(from(about, 4), idBytes), List.of()));
      }
    }
    return found;
  }

  /** Returns the extents of each item, which are in the file or in the {@code idat} box. */
  private Map<Long, List<ByteBuffer>> pieces(ByteBuffer places, @Nullable ByteBuffer data) {
    int version = places.get(0);
    ByteBuffer entries = from(places, 4);
    int sizes = (int) number(entries, 2);
    int offsetBytes = (sizes >> 12) & 0xF;
    int lengthBytes = (sizes >> 8) & 0xF;
    int baseBytes = (sizes >> 4) & 0xF;
    int indexBytes = version == 0 ? 0 : sizes & 0xF;
    Map<Long, List<ByteBuffer>> found = new HashMap<>();
    if (lengthBytes == 0) {
      return found; // the extents have no length
    }
    for (long left = number(entries, version < 2 ? 2 : 4); left > 0; left--) {
      long item = number(entries, version < 2 ? 2 : 4);
      boolean isInside = version > 0 && (number(entries, 2) & 0xF) == 1;
      number(entries, 2); // data reference index, assumed to be this file
      long base = number(entries, baseBytes);
      ByteBuffer source = isInside ? data : file;
      List<ByteBuffer> pieces = new ArrayList<>();
      for (long count = number(entries, 2); count > 0; count--) {
        number(entries, indexBytes);
        long from = base + number(entries, offsetBytes);
        long length = number(entries, lengthBytes);
        if (source != null && from >= 0 && length > 0 && length <= source.limit() - from) {
          pieces.add(source.slice((int) from, (int) length));
        }
      }
      found.put(item, pieces);
    }
    return found;
  }

  /** An Exif item is a four-byte offset, followed by TIFF data at that offset. */
  private static boolean removePlace(ByteBuffer exif, ScrubBudget budget) {
    long start = exif.limit() < 8 ? Long.MAX_VALUE : 4 + (exif.getInt(0) & 0xFFFFFFFFL);
    return start <= exif.limit() && TiffPlaces.remove(exif, (int) start, budget);
  }
}
