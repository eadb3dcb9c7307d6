package io.kodama.platform.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Detects the character encoding of a text file. */
final class TextEncoding {

  private static final int SAMPLE_BYTES = 16 * 1024;

  /** Programs label their text with a standard, but use the characters of its extension. */
  private static final Map<String, String> SUPERSETS =
      Map.of(
          "Shift_JIS", "windows-31j",
          "EUC-JP", "x-eucJP-Open",
          "GB2312", "GB18030",
          "GBK", "GB18030",
          "Big5", "x-windows-950",
          "EUC-KR", "x-windows-949",
          "ISO-8859-1", "windows-1252");

  /** The lowest score of UTF-16 without a byte order mark. Other data scores about 1. */
  private static final double MIN_UTF_16_SCORE = 1.7;

  private TextEncoding() {}

  /**
   * Returns the text, or an empty string for binary data.
   *
   * @param declared the name of the encoding that the file states
   */
  static String decode(byte[] bytes, @Nullable String declared) {
    return detect(bytes, declared).map(charset -> new String(bytes, charset)).orElse("");
  }

  private static Optional<Charset> detect(byte[] bytes, @Nullable String declared) {
    byte[] head = Arrays.copyOf(bytes, Math.min(bytes.length, SAMPLE_BYTES));
    String start = new String(head, ISO_8859_1);
    if (start.startsWith("\u00FF\u00FE") || start.startsWith("\u00FE\u00FF")) {
      return Optional.of(head[0] == (byte) 0xFF ? UTF_16LE : UTF_16BE);
    }
    long controls = start.chars().filter(TextEncoding::isBinary).count();
    if (controls > 0 && scoreUtf16(head) >= MIN_UTF_16_SCORE) {
      return Optional.of(byteOrder(head));
    }
    if (controls > 2 + head.length / 32) {
      return Optional.empty();
    }
    byte[] sample = sample(bytes);
    String utf8 = new String(sample, UTF_8);
    if (utf8.contains("\033$B") || utf8.contains("\033$@")) {
      return Optional.of(Charset.forName("x-windows-50221")); // ISO-2022-JP
    }
    long invalid = utf8.chars().filter(c -> c == '\uFFFD').count();
    if (invalid * 5 <= utf8.chars().filter(c -> c > 0x7F).count()) {
      return Optional.of(UTF_8);
    }
    return Optional.of(lookUp(declared).orElseGet(() -> guess(head, sample)));
  }

  private static boolean isBinary(int c) {
    return c < ' ' && "\t\n\f\r\033".indexOf(c) < 0;
  }

  /** Returns bytes from the first line that is not plain ASCII, which can be far into a file. */
  private static byte[] sample(byte[] bytes) {
    int first = 0;
    while (first < bytes.length && bytes[first] >= 0 && bytes[first] != '\033') {
      first++;
    }
    int from = Math.max(0, first - 16);
    int to = Math.min(bytes.length, from + SAMPLE_BYTES);
    // Avoid ending inside a character. No multibyte encoding has a trailing byte below '0'.
    for (int end = to; to < bytes.length && end > first; end--) {
      if (bytes[end] >= 0 && bytes[end] < '0') {
        return Arrays.copyOfRange(bytes, from, end);
      }
    }
    return Arrays.copyOfRange(bytes, from, to);
  }

  /** Ignores Unicode encodings, because the bytes have already contradicted them. */
  private static Optional<Charset> lookUp(@Nullable String label) {
    return Optional.ofNullable(label)
        .map(name -> Charset.forName(name, null))
        .map(Charset::name)
        .filter(name -> !name.contains("UTF") && !name.equals("US-ASCII"))
        .map(name -> Charset.forName(SUPERSETS.getOrDefault(name, name)));
  }

  private static Charset guess(byte[] head, byte[] sample) {
    Charset best = UTF_8;
    double bestScore = Double.NEGATIVE_INFINITY;
    for (LanguageProfile profile : LanguageProfile.ALL) {
      double score = profile.score(sample);
      if (score > bestScore) {
        best = profile.charset();
        bestScore = score;
      }
    }
    // Chinese or Japanese UTF-16 has no control bytes if it has no ASCII character.
    return scoreUtf16(head) > Math.max(bestScore, MIN_UTF_16_SCORE) ? byteOrder(head) : best;
  }

  private static double scoreUtf16(byte[] head) {
    return LanguageProfile.scoreUnicode(new String(head, byteOrder(head)));
  }

  private static Charset byteOrder(byte[] head) {
    return LanguageProfile.scoreUnicode(new String(head, UTF_16LE))
            >= LanguageProfile.scoreUnicode(new String(head, UTF_16BE))
        ? UTF_16LE
        : UTF_16BE;
  }
}
