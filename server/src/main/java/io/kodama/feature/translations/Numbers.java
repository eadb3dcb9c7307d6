package io.kodama.feature.translations;

import io.kodama.feature.translations.NumberScanner.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Compares the numbers of a text and its translation by value. Each number that one side writes in
 * digits must be on the other side, in digits or in words. Units and signs are not compared.
 */
final class Numbers {

  private Numbers() {}

  /** Takes quadratic time, so compare a long text part by part. */
  static boolean arePreserved(String source, String translation) {
    List<Quantity> before = NumberScanner.scan(source);
    List<Quantity> after = NumberScanner.scan(translation);
    List<Quantity> dropped = unpaired(before, after);
    List<Quantity> added = unpaired(after, before);
    // A translation may repeat a number more or less often, as in "March 3 to 5".
    return (dropped.isEmpty() || added.isEmpty())
        && dropped.stream().allMatch(one -> after.stream().anyMatch(one::matches))
        && added.stream().allMatch(one -> before.stream().anyMatch(one::matches));
  }

  /** Returns the required numbers that remain after pairing each with one of the others. */
  private static List<Quantity> unpaired(List<Quantity> numbers, List<Quantity> others) {
    List<Quantity> free = new ArrayList<>(others);
    free.sort(Comparator.comparingInt(one -> one.values().size()));
    List<Quantity> unpaired = new ArrayList<>();
    for (Quantity number : numbers) {
      if (number.isRequired()) {
        free.stream()
            .filter(number::matches)
            .findFirst()
            .ifPresentOrElse(free::remove, () -> unpaired.add(number));
      }
    }
    return unpaired;
  }
}
