package io.kodama.platform.media;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The boxes (atoms) of an MP4 or QuickTime file (ISO 14496-12). Each has a length, a four-letter
 * name, and bytes or further boxes. Only the metadata boxes are read.
 */
final class Mp4Boxes {

  private static final Set<String> METADATA = Set.of("moov", "moof", "uuid", "meta");
  private static final Set<String> CONTAINERS =
      Set.of("moov", "trak", "mdia", "udta", "mvex", "moof", "traf");

  /** The location boxes of QuickTime and 3GPP. */
  private static final Set<String> LOCATION_BOXES = Set.of("\u00a9xyz", "loci");

  /** The keys of a location in a {@code meta} box. */
  private static final List<byte[]> LOCATION_KEYS =
      Stream.of("location.", "mdtalocation", "\u00a9xyz").map(k -> k.getBytes(ISO_8859_1)).toList();

  private static final int HEADER = 8;

  /** Real files nest these containers three deep. */
  private static final int MAX_DEPTH = 8;

  /** The position of the handler type in a {@code hdlr} box. */
  private static final int HANDLER_TYPE = 16;

  enum Track {
    AUDIO,
    VIDEO
  }

  private Mp4Boxes() {}

  /** Turns location boxes into free space and removes GPS from embedded Exif and XMP. */
  static boolean stripGps(MediaBytes file, ScrubBudget budget) {
    return visitMetadataBoxes(
        file,
        box -> {
          boolean found = stripLocationBoxes(box);
          found |= GpsStripper.stripBySignature(box, budget);
          return found;
        });
  }

  /** Turns the location boxes in a sequence of boxes into free space. */
  static boolean stripLocationBoxes(ByteBuffer boxes) {
    return visitBoxes(boxes, 0, boxes.limit(), 0, Mp4Boxes::clearLocation);
  }

  /** Returns the dimensions and duration, with 0 for what the file does not state. */
  static VideoMetadata readMetadata(MediaBytes file) {
    VideoMetadata.Builder found = new VideoMetadata.Builder();
    FragmentedMp4Duration fragments = new FragmentedMp4Duration();
    BiPredicate<ByteBuffer, String> reader =
        (atom, name) -> {
          if (name.equals("mvhd")) {
            found.readMovieHeader(atom);
          } else if (name.equals("tkhd")) {
            found.readTrackHeader(atom);
          }
          fragments.accept(atom, name);
          return false;
        };
    visitMetadataBoxes(file, box -> visitBoxes(box, 0, box.limit(), 0, reader));
    VideoMetadata film = found.build();
    return film.durationMs() > 0
        ? film
        : new VideoMetadata(
            film.width(), film.height(), MediaDurations.millis(fragments.seconds()));
  }

  /** Returns the kinds of the file's tracks, without others such as subtitles. */
  static Set<Track> readTracks(MediaBytes file) {
    Set<Track> tracks = EnumSet.noneOf(Track.class);
    BiPredicate<ByteBuffer, String> reader =
        (atom, name) -> {
          if (name.equals("hdlr") && atom.limit() >= HANDLER_TYPE + 4) {
            switch (fourLetters(atom, HANDLER_TYPE)) {
              case "soun" -> tracks.add(Track.AUDIO);
              case "vide" -> tracks.add(Track.VIDEO);
              default -> {}
            }
          }
          return false;
        };
    visitMetadataBoxes(file, box -> visitBoxes(box, 0, box.limit(), 0, reader));
    return tracks;
  }

  /** Visits the top-level metadata boxes. Returns whether the visitor changed one. */
  private static boolean visitMetadataBoxes(MediaBytes file, Predicate<ByteBuffer> visitor) {
    boolean changed = false;
    for (long at = 0; at + HEADER <= file.size(); ) {
      long length = file.bigEndian(at, 4);
      if (length == 1 && at + 2 * HEADER <= file.size()) {
        length = file.bigEndian(at + HEADER, 8);
      } else if (length == 0) {
        length = file.size() - at;
      }
      if (length < HEADER || length > file.size() - at) {
        break;
      }
      String name = name(file.slice(at, HEADER), 0);
      if (METADATA.contains(name) && length < Integer.MAX_VALUE - HEADER) {
        changed |= visitor.test(file.slice(at, (int) length));
      }
      at += length;
    }
    return changed;
  }

  private static boolean clearLocation(ByteBuffer atom, String name) {
    boolean isLocation =
        LOCATION_BOXES.contains(name)
            || (name.equals("meta") && LOCATION_KEYS.stream().anyMatch(key -> contains(atom, key)));
    if (!isLocation) {
      return false;
    }
    for (int i = HEADER; i < atom.limit(); i++) {
      atom.put(i, (byte) 0);
    }
    atom.put(4, "free".getBytes(ISO_8859_1));
    return true;
  }

  private static boolean contains(ByteBuffer atom, byte[] text) {
    for (int i = HEADER; i <= atom.limit() - text.length; i++) {
      if (GpsStripper.startsWith(atom, i, text)) {
        return true;
      }
    }
    return false;
  }

  /** Visits every box, outer ones first. Returns whether the visitor changed one. */
  private static boolean visitBoxes(
      ByteBuffer film, int from, int to, int depth, BiPredicate<ByteBuffer, String> visitor) {
    boolean changed = false;
    int at = from;
    while (at <= to - HEADER) {
      long length = film.getInt(at) & 0xFFFFFFFFL;
      if (length < HEADER || at + length > to) {
        break;
      }
      String name = name(film, at);
      changed |= visitor.test(film.slice(at, (int) length), name);
      if (CONTAINERS.contains(name) && depth < MAX_DEPTH) {
        changed |= visitBoxes(film, at + HEADER, at + (int) length, depth + 1, visitor);
      }
      at += (int) length;
    }
    return changed;
  }

  private static String name(ByteBuffer atoms, int at) {
    return fourLetters(atoms, at + 4);
  }

  private static String fourLetters(ByteBuffer atoms, int at) {
    byte[] letters = new byte[4];
    atoms.get(at, letters);
    return new String(letters, ISO_8859_1);
  }
}
