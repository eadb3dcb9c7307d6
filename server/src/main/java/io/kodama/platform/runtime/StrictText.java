package io.kodama.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Decodes files that must not be misread, such as passwords and user lists. It never guesses an
 * encoding, and rejects invalid bytes and NUL characters.
 */
public final class StrictText {

  private StrictText() {}

  /** Returns the encoding that a byte order mark states, or {@code unmarked} if there is none. */
  public static Charset charsetOf(byte[] start, Charset unmarked) {
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(start)
            .setByteOrderMarks(
                ByteOrderMark.UTF_8,
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE,
                ByteOrderMark.UTF_32LE,
                ByteOrderMark.UTF_32BE)
            .get()) {
      return in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : unmarked;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Decodes UTF-8, or the encoding of a byte order mark, like {@link #decode(byte[], Charset)}. */
  public static String decode(byte[] bytes) {
    return decode(bytes, charsetOf(bytes, UTF_8));
  }

  /**
   * Returns the text without its byte order mark.
   *
   * @throws IllegalArgumentException stating the first invalid line
   */
  public static String decode(byte[] bytes, Charset charset) {
    StringWriter out = new StringWriter();
    try {
      decode(new ByteArrayInputStream(bytes), charset, out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toString().replaceFirst("^\uFEFF", "");
  }

  /**
   * Decodes a stream of any size.
   *
   * @throws IllegalArgumentException stating the first invalid line
   */
  public static void decode(InputStream bytes, Charset charset, Writer out) throws IOException {
    // A reader that throws on invalid bytes would not report their position.
    CharsetDecoder decoder =
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE)
            .replaceWith("\0");
    Reader text = new InputStreamReader(bytes, decoder);
    char[] buffer = new char[1 << 13];
    long line = 1;
    for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
      for (int i = 0; i < count; i++) {
        if (buffer[i] == '\n') {
          line++;
        } else if (buffer[i] == 0) {
          throw new IllegalArgumentException(
              "line %d is not valid %s text; save the file as UTF-8".formatted(line, charset));
        }
      }
      out.write(buffer, 0, count);
    }
  }
}
