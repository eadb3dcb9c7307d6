package io.kodama.platform.config;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Decodes a text file in UTF-8, or in the encoding that its first bytes indicate (YAML 1.2.2,
 * section 5.2). Any other encoding is rejected, because a wrong guess could silently change a
 * password.
 */
public final class TextDecoder {

  /** Matches the bytes of a kana or of two consecutive kanji, which rarely occur in Latin text. */
  private static final Pattern SHIFT_JIS =
      Pattern.compile(
          "\\x82[\\x9F-\\xF1]|\\x83[\\x40-\\x96]|([\\x88-\\x9F\\xE0-\\xEA][\\x40-\\xFC]){2}");

  private TextDecoder() {}

  /**
   * Returns the text without its byte order mark.
   *
   * @throws IllegalArgumentException stating the line that is in another encoding, and the likely
   *     encoding
   */
  public static String decode(byte[] bytes) {
    Charset charset = detectCharset(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length + 1);
    CoderResult result = charset.newDecoder().decode(ByteBuffer.wrap(bytes), out, true);
    String text = out.flip().toString();
    if (result.isError()) {
      long line = 1 + text.chars().filter(c -> c == '\n').count();
      boolean japanese = SHIFT_JIS.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).find();
      throw new IllegalArgumentException(
          "line %d is not valid %s and may be encoded in %s; save the file as UTF-8"
              .formatted(line, charset, japanese ? "Shift_JIS (CP932)" : "Windows-1252"));
    }
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  /**
   * A text starts with a byte order mark or with an ASCII character, whose other bytes are zero.
   */
  private static Charset detectCharset(byte[] bytes) {
    int first = byteAt(bytes, 0);
    int second = byteAt(bytes, 1);
    if ((first == 0xFF && second == 0xFE) || (first > 0 && second == 0)) {
      boolean wide = byteAt(bytes, 2) == 0 && byteAt(bytes, 3) == 0;
      return wide ? StandardCharsets.UTF_32LE : StandardCharsets.UTF_16LE;
    }
    if ((first == 0xFE && second == 0xFF) || (first == 0 && second > 0)) {
      return StandardCharsets.UTF_16BE;
    }
    return first == 0 && second == 0 ? StandardCharsets.UTF_32BE : StandardCharsets.UTF_8;
  }

  private static int byteAt(byte[] bytes, int index) {
    return index < bytes.length ? Byte.toUnsignedInt(bytes[index]) : -1;
  }
}
