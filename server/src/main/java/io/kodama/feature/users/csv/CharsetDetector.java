package io.kodama.feature.users.csv;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The character encodings of imported text files. */
public enum CharsetDetector {
  UTF_8(StandardCharsets.UTF_8),
  UTF_16LE(StandardCharsets.UTF_16LE),
  UTF_16BE(StandardCharsets.UTF_16BE),
  /** Used by Excel and other programs in Japan: Shift_JIS with extensions such as ①, 髙 and 﨑. */
  CP932(Charset.forName("windows-31j")),
  /** Used by Excel and other programs in western Europe. */
  CP1252(Charset.forName("windows-1252"));

  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private final Charset charset;

  CharsetDetector(Charset charset) {
    this.charset = charset;
  }

  private interface ByteSource {
    InputStream open() throws IOException;
  }

  /** How plausible the text is when decoded with an encoding. */
  private enum Fit {
    NONE,
    /** Every non-ASCII character touches an ASCII letter, as accented letters do. */
    WITHIN_WORDS,
    OTHER
  }

  /** Returns the encoding that a byte order mark states, or else the first that fits. */
  public static Optional<CharsetDetector> of(byte[] bytes) {
    try {
      return detect(() -> new ByteArrayInputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to read from an in-memory buffer", e);
    }
  }

  /** Detects the encoding of a file of any size. */
  public static Optional<CharsetDetector> of(Path file) throws IOException {
    return detect(() -> Files.newInputStream(file));
  }

  private static Optional<CharsetDetector> detect(ByteSource source) throws IOException {
    byte[] first;
    try (InputStream bytes = source.open()) {
      first = bytes.readNBytes(2);
    }
    if (startsWith(first, 0xFF, 0xFE)) {
      return Optional.of(UTF_16LE);
    } else if (startsWith(first, 0xFE, 0xFF)) {
      return Optional.of(UTF_16BE);
    } else if (UTF_8.fit(source) != Fit.NONE) {
      return Optional.of(UTF_8);
    } else if (startsWith(first, 0xEF, 0xBB)) {
      return Optional.empty(); // damaged UTF-8
    }
    // "Müller" in CP1252 is valid CP932 too, with a rare kanji in the middle of the word.
    Fit japanese = CP932.fit(source);
    if (japanese != Fit.OTHER && CP1252.fit(source) != Fit.NONE) {
      return Optional.of(CP1252);
    }
    return japanese == Fit.NONE ? Optional.empty() : Optional.of(CP932);
  }

  private Fit fit(ByteSource source) throws IOException {
    char[] buffer = new char[1 << 13];
    char beforeLast = ' ';
    char last = ' ';
    boolean hasIsolatedNonAscii = false;
    try (Reader text = new InputStreamReader(source.open(), charset.newDecoder())) {
      for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
        for (int i = 0; i < count; i++) {
          if (buffer[i] == 0) {
            return Fit.NONE;
          }
          hasIsolatedNonAscii |=
              last > 0x7F && !isAsciiLetter(beforeLast) && !isAsciiLetter(buffer[i]);
          beforeLast = last;
          last = buffer[i];
        }
      }
    } catch (CharacterCodingException e) {
      return Fit.NONE;
    }
    return hasIsolatedNonAscii || (last > 0x7F && !isAsciiLetter(beforeLast))
        ? Fit.OTHER
        : Fit.WITHIN_WORDS;
  }

  private static boolean isAsciiLetter(char c) {
    return c <= 0x7F && Character.isLetter(c);
  }

  public Charset charset() {
    return charset;
  }

  private static boolean startsWith(byte[] bytes, int first, int second) {
    return bytes.length > 1 && (bytes[0] & 0xFF) == first && (bytes[1] & 0xFF) == second;
  }

  /**
   * Decodes the bytes and removes a byte order mark. Returns empty if they are invalid in this
   * encoding.
   */
  Optional<String> decode(byte[] bytes) {
    try {
      String text =
          charset
              .newDecoder()
              .onMalformedInput(CodingErrorAction.REPORT)
              .onUnmappableCharacter(CodingErrorAction.REPORT)
              .decode(ByteBuffer.wrap(bytes))
              .toString();
      return Optional.of(
          !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text);
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }
}
