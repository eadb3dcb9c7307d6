package io.kodama.platform.media;

import static io.kodama.platform.media.TestBytes.atom;
import static io.kodama.platform.media.TestBytes.join;
import static io.kodama.platform.media.TestBytes.number;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.InputMutator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AudioTracksTest {

  private static final int VIDEO = 1;
  private static final int AUDIO = 2;

  @TempDir private Path folder;

  @SuppressWarnings("ArrayRecordComponent") // The array is never compared.
  record Sample(String name, String type, byte[] bytes) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<Sample> samples() {
    byte[] both = matroska("webm", AUDIO, VIDEO);
    return List.of(
        new Sample("audio.webm", "audio/webm", matroska("webm", AUDIO)),
        new Sample("audio.weba", "audio/webm", matroska("webm", AUDIO)),
        new Sample("no extension", "audio/webm", matroska("webm", AUDIO, AUDIO)),
        new Sample("audio.mkv", "audio/x-matroska", matroska("matroska", AUDIO)),
        new Sample("video.webm", "video/webm", both),
        new Sample("video.weba", "application/x-matroska", both),
        new Sample("no tracks.webm", "video/webm", matroska("webm")),
        new Sample("cut before the video track.webm", "video/webm", Arrays.copyOf(both, 27)),
        new Sample("audio.ogv", "audio/ogg", ogg("fishead\0", "OpusHead")),
        new Sample("video.ogv", "video/ogg", ogg("fishead\0", "\u0080theora", "\1vorbis")),
        new Sample("audio.mp4", "audio/mp4", mp4("isom", "soun")),
        new Sample("chapters.mp4", "audio/mp4", mp4("mp42", "soun", "text")),
        new Sample("Samsung.m4a", "audio/mp4", mp4("3gp4", "soun")),
        new Sample("audio.3g2", "audio/mp4", mp4("3g2a", "soun")),
        new Sample("audio.mov", "audio/mp4", mp4("qt  ", "soun")),
        new Sample("video.3gp", "video/3gpp", mp4("3gp4", "soun", "vide")),
        new Sample("video.mp4", "video/mp4", mp4("mp42", "soun", "vide")),
        new Sample("no tracks.mp4", "video/mp4", mp4("mp42")));
  }

  /** Like a browser's recording, it has no duration, and an open segment and cluster of 1.5 s. */
  private static byte[] matroska(String docType, int... trackTypes) {
    Object[] tracks =
        Arrays.stream(trackTypes)
            .mapToObj(type -> element(1, 0xAE, element(1, 0x83, number(1, type))))
            .toArray();
    return join(
        element(4, 0x1A45DFA3, element(2, 0x4282, docType)),
        number(5, 0x18538067FFL),
        element(4, 0x1654AE6B, tracks),
        number(5, 0x1F43B675FFL),
        element(1, 0xE7, number(2, 1000)),
        element(1, 0xA3, number(4, 0x8101F480L)));
  }

  private static byte[] element(int idLength, long id, Object... parts) {
    byte[] content = join(parts);
    return join(number(idLength, id), number(1, 0x80 | content.length), content);
  }

  private static byte[] ogg(String... headers) {
    Object[] firstPages = Arrays.stream(headers).map(header -> page(2, header)).toArray();
    return join(join(firstPages), page(0, "data"));
  }

  private static byte[] page(int flags, String packet) {
    return join("OggS\0", number(1, flags), new byte[20], "\1", number(1, packet.length()), packet);
  }

  /** The tracks come after the bytes that the signature is searched in. */
  private static byte[] mp4(String brand, String... handlers) {
    Object[] tracks =
        Arrays.stream(handlers)
            .map(handler -> atom("trak", atom("mdia", atom("hdlr", new byte[8], handler))))
            .toArray();
    return join(
        atom("ftyp", brand, new byte[4]),
        atom("mdat", new byte[ContentType.SNIFF_LENGTH]),
        atom("moov", tracks));
  }

  private Path write(byte[] bytes) throws IOException {
    return Files.write(folder.resolve("file"), bytes);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void shouldDetectAudioByItsTracks(Sample sample) throws IOException {
    assertThat(ContentType.of(write(sample.bytes()), sample.name())).isEqualTo(sample.type());
  }

  @Test
  void shouldReadTheDurationOfABrowserRecording() throws IOException {
    assertThat(VideoMetadata.of(write(matroska("webm", AUDIO))).durationMs()).isEqualTo(1500);
  }

  @Test
  void shouldReadDamagedFiles() {
    List<Sample> samples = samples();
    Fuzz.forEachSeed(
        random -> {
          Sample sample = Fuzz.pick(random, samples);
          Path file = write(InputMutator.mutateBytes(random, sample.bytes()));

          assertThat(ContentType.of(file, sample.name())).contains("/");
        });
  }
}
