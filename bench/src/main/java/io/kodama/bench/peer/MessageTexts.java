package io.kodama.bench.peer;

import io.kodama.bench.history.TextGenerator;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates message texts of 100 ASCII characters. Each starts with a number, its stamp, so that
 * the recipient needs nothing else from the product to identify it.
 */
final class MessageTexts {

  private static final int LENGTH = 100;
  private static final int STAMP_DIGITS = 16;

  /** Gives all stamps the same number of digits. */
  private static final long STAMP_OFFSET = 1_000_000_000_000_000L;

  private static final List<String> BODIES = bodies();

  private MessageTexts() {}

  /** Omits Japanese and short words, which PostgreSQL's English text search cannot find. */
  private static List<String> bodies() {
    TextGenerator generator = new TextGenerator();
    SplittableRandom random = new SplittableRandom(1);
    return IntStream.range(0, 1021)
        .mapToObj(
            _ ->
                Stream.generate(() -> generator.text(1, random))
                    .filter(word -> word.length() >= 5 && word.charAt(0) < 128)
                    .limit(LENGTH / 5)
                    .collect(Collectors.joining(" ", " ", "")))
        .map(words -> words.substring(0, LENGTH - STAMP_DIGITS - 1) + ".")
        .toList();
  }

  static String text(long stamp) {
    return (STAMP_OFFSET + stamp) + BODIES.get((int) (stamp % BODIES.size()));
  }

  /** Returns the first word after the stamp. */
  static String firstWord(String text) {
    return text.substring(STAMP_DIGITS + 1, text.indexOf(' ', STAMP_DIGITS + 1));
  }

  static long stamp(String text) {
    return Long.parseLong(text, 0, STAMP_DIGITS, 10) - STAMP_OFFSET;
  }

  /** Returns the stamp of the text that starts at an index. */
  static long stamp(ByteBuf bytes, int index) {
    return stamp(bytes.toString(index, STAMP_DIGITS, StandardCharsets.ISO_8859_1));
  }
}
