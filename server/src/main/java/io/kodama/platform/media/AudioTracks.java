package io.kodama.platform.media;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes audio files in containers that can also hold video. The cost is at most linear in the
 * size of the file.
 */
final class AudioTracks {

  private static final int EBML_HEADER = 0x1A45DFA3;
  private static final int DOC_TYPE = 0x4282;
  private static final int TRACKS = 0x1654AE6B;
  private static final int TRACK_ENTRY = 0xAE;
  private static final int TRACK_TYPE = 0x83;
  private static final int AUDIO_TRACK = 2;
  private static final int SUBTITLE_TRACK = 17;

  private static final List<String> OGG_AUDIO =
      List.of("OpusHead", "\1vorbis", "Speex   ", "\177FLAC");
  private static final String OGG_SKELETON = "fishead\0";
  private static final int OGG_FIRST_PAGE = 2;

  private AudioTracks() {}

  /** Returns the media type of a WebM, Matroska, Ogg or MP4 file that has audio and no video. */
  static Optional<String> audioOnlyType(MediaBytes file) {
    try {
      if (file.matches(0, EbmlElement.SIGNATURE)) {
        return matroska(file);
      }
      return file.matches(0, "OggS") ? ogg(file) : mp4(file);
    } catch (IndexOutOfBoundsException e) {
      return Optional.empty(); // The list of tracks is incomplete.
    }
  }

  private static Optional<String> matroska(MediaBytes file) {
    boolean isWebm = false;
    boolean hasAudio = false;
    for (long at = 0, tracksEnd = Long.MAX_VALUE; at < tracksEnd; ) {
      EbmlElement element = EbmlElement.at(file, at);
      at = element.end();
      switch (element.id()) {
        case EBML_HEADER, EbmlElement.SEGMENT, TRACK_ENTRY -> at = element.content();
        case DOC_TYPE -> isWebm = file.matches(element.content(), "webm");
        case TRACKS -> {
          at = element.content();
          tracksEnd = element.end();
        }
        case TRACK_TYPE -> {
          long type = element.number(file);
          if (type != AUDIO_TRACK && type != SUBTITLE_TRACK) {
            return Optional.empty();
          }
          hasAudio |= type == AUDIO_TRACK;
        }
        default -> {}
      }
    }
    return hasAudio ? Optional.of(isWebm ? "audio/webm" : "audio/x-matroska") : Optional.empty();
  }

  /** The first pages start one stream each. */
  private static Optional<String> ogg(MediaBytes file) {
    boolean hasAudio = false;
    for (long page = 0;
        (file.byteAt(page + 5) & OGG_FIRST_PAGE) != 0;
        page = MediaDurations.nextOggPage(file, page)) {
      long packet = MediaDurations.firstOggPacket(file, page);
      if (OGG_AUDIO.stream().anyMatch(codec -> file.matches(packet, codec))) {
        hasAudio = true;
      } else if (!file.matches(packet, OGG_SKELETON)) {
        return Optional.empty();
      }
    }
    return hasAudio ? Optional.of("audio/ogg") : Optional.empty();
  }

  private static Optional<String> mp4(MediaBytes file) {
    Set<Mp4Boxes.Track> tracks = Mp4Boxes.readTracks(file);
    return tracks.equals(Set.of(Mp4Boxes.Track.AUDIO))
        ? Optional.of("audio/mp4")
        : Optional.empty();
  }
}
