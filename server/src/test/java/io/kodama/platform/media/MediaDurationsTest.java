package io.kodama.platform.media;

import static io.kodama.platform.media.TestBytes.atom;
import static io.kodama.platform.media.TestBytes.join;
import static io.kodama.platform.media.TestBytes.littleEndian;
import static io.kodama.platform.media.TestBytes.number;
import static io.kodama.platform.media.TestBytes.repeat;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.InputMutator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MediaDurationsTest {

  @TempDir private Path folder;

  @SuppressWarnings("ArrayRecordComponent") // The array is never compared.
  record Sample(String format, long millis, byte[] bytes) {
    @Override
    public String toString() {
      return format;
    }
  }

  static List<Sample> samples() {
    byte[] flac = join("fLaC", number(4, 34), new byte[10], number(8, (44_100L << 44) | 66_150));
    byte[] mp3 = join(number(4, 0xFFFB9400L), new byte[380]); // 128 kbit/s, 48 kHz: 24 ms
    byte[] aac = join(number(7, 0xFFF16C40021FFCL), new byte[9]); // 8 kHz: 128 ms
    byte[] webm = join(EbmlElement.SIGNATURE, number(1, 0x80), number(5, 0x18538067FFL));
    byte[] cluster =
        join(number(5, 0x1F43B675FFL), number(4, 0xE78203E8L), number(6, 0xA3848101F480L));
    byte[] aiff =
        join(number(2, 1), number(4, 12_000), number(2, 16), number(4, 0x400BFA00), new byte[6]);
    return List.of(
        new Sample("WAV", 1500, wav(12_000)),
        new Sample("WAV from a pipe", 1500, wav(0xFFFFFFFFL)),
        new Sample("AIFF", 1500, join("FORM\0\0\0\0AIFFCOMM", number(4, 18), aiff)),
        new Sample(
            "AU",
            1500,
            join(
                ".snd",
                number(4, 24),
                number(4, -1),
                number(4, 1),
                number(4, 8000),
                number(4, 1),
                new byte[12_000])),
        new Sample("FLAC", 1500, flac),
        new Sample("Opus", 1500, ogg(join("OpusHead\1\1", littleEndian(2, 312)), 72_312)),
        new Sample(
            "Vorbis", 1500, ogg(join("\1vorbis", new byte[5], littleEndian(4, 8000)), 12_000)),
        new Sample(
            "MP3", 1200, join("ID3\3\0\0", number(4, 128), new byte[128], repeat(mp3, 50), "TAG")),
        new Sample("AAC", 1280, repeat(aac, 10)),
        new Sample("AMR", 1500, join("#!AMR\n", repeat(join(number(1, 0x3C), new byte[31]), 75))),
        new Sample(
            "WebM",
            2000,
            join(webm, number(5, 0x1549A96687L), number(7, 0x44898444FA0000L), cluster)),
        new Sample("WebM from a browser", 1500, join(webm, cluster)),
        new Sample("MP4", 1500, mp4(1500)),
        new Sample("MP4 of unknown length", 0, mp4(0xFFFFFFFFL)),
        new Sample("fragmented MP4", 1500, fragmented()),
        new Sample(
            "CAF",
            1500,
            join(
                "caff\0\1\0\0desc",
                number(8, 32),
                number(8, Double.doubleToLongBits(8000)),
                new byte[8],
                number(4, 1),
                number(4, 1),
                new byte[8],
                "data",
                number(8, -1),
                new byte[12_004])),
        new Sample(
            "ASF",
            1500,
            join(
                "0&\u00B2u",
                new byte[26],
                "\u00A1\u00DC\u00AB\u008C",
                new byte[60],
                littleEndian(8, 45_000_000),
                new byte[8],
                littleEndian(8, 3000))),
        new Sample(
            "AVI",
            1500,
            join(
                "RIFF\0\0\0\0AVI LIST\0\0\0\0hdrlavih",
                new byte[4],
                littleEndian(4, 100_000),
                new byte[12],
                littleEndian(4, 15))),
        new Sample("empty", 0, new byte[0]));
  }

  /** 8 kHz, mono, 8 bits, after a chunk of odd length. */
  private static byte[] wav(long dataLength) {
    byte[] format =
        join(
            littleEndian(2, 1),
            littleEndian(2, 1),
            littleEndian(4, 8000),
            littleEndian(4, 8000),
            littleEndian(2, 1),
            littleEndian(2, 8));
    return join(
        "RIFF\0\0\0\0WAVEJUNK",
        littleEndian(4, 1),
        "x\0fmt ",
        littleEndian(4, 16),
        format,
        "data",
        littleEndian(4, dataLength),
        new byte[12_000]);
  }

  private static byte[] ogg(byte[] header, long samples) {
    return join(page(0, header), page(samples, new byte[9]), page(-1, new byte[9]));
  }

  private static byte[] page(long position, byte[] packet) {
    return join(
        "OggS\0\0",
        littleEndian(8, position),
        new byte[12],
        "\1",
        number(1, packet.length),
        packet);
  }

  private static byte[] mp4(long duration) {
    return atom("moov", atom("mvhd", new byte[12], number(4, 1000), number(4, duration)));
  }

  /** Two samples with their own durations, then ten with the default of their fragment. */
  private static byte[] fragmented() {
    byte[] header = atom("tfhd", number(4, 8), number(4, 1), number(4, 100));
    byte[] first = atom("trun", number(4, 0x100), number(4, 2), number(4, 200), number(4, 300));
    return join(
        atom(
            "moov",
            atom(
                "trak",
                atom("tkhd", new byte[12], number(4, 1)),
                atom("mdia", atom("mdhd", new byte[12], number(4, 1000))))),
        atom("moof", atom("traf", header, first)),
        atom("moof", atom("traf", header, atom("trun", number(4, 0), number(4, 10)))));
  }

  private long millis(byte[] file) throws IOException {
    return VideoMetadata.of(Files.write(folder.resolve("file"), file)).durationMs();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void shouldReadTheDuration(Sample sample) throws IOException {
    assertThat(millis(sample.bytes())).isEqualTo(sample.millis());
  }

  @Test
  void shouldReadDamagedFiles() {
    List<Sample> samples = samples();
    Fuzz.forEachSeed(
        random -> {
          byte[] file = Fuzz.pick(random, samples).bytes().clone();
          for (int i = random.nextInt(4); i > 0 && file.length > 0; i--) {
            file[random.nextInt(Math.min(file.length, 64))] = (byte) (random.nextInt(4) * 85);
          }

          assertThat(millis(file)).isNotNegative();
          assertThat(millis(InputMutator.mutateBytes(random, file))).isNotNegative();
        });
  }
}
