package io.kodama.bench.history;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Generates Japanese and English message text with a skewed word frequency. Immutable. */
public final class TextGenerator {

  /** Higher values favor the first words more strongly. */
  private static final double SKEW = 2.5;

  private static final int MIN_WORDS = 4;
  private static final int MAX_WORDS = 14;

  private final List<String> words;

  public TextGenerator() {
    try (InputStream in =
        Objects.requireNonNull(TextGenerator.class.getResourceAsStream("words.txt"))) {
      words = new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a word by rarity, from 0 (most common) to 1 (rarest). */
  public String word(double rarity) {
    return words.get((int) Math.min(words.size() - 1, rarity * words.size()));
  }

  /** Returns random message texts. */
  public List<String> texts(int count, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return IntStream.range(0, count)
        .mapToObj(i -> text(random.nextInt(MIN_WORDS, MAX_WORDS + 1), random))
        .toList();
  }

  /** Returns a random text of a number of words. */
  public String text(int length, SplittableRandom random) {
    return IntStream.range(0, length)
        .mapToObj(i -> word(Math.pow(random.nextDouble(), SKEW)))
        .collect(Collectors.joining(" "));
  }
}
