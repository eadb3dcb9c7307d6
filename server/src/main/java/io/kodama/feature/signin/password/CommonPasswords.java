package io.kodama.feature.signin.password;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects passwords that attackers try first: a listed word or the username in any letter case, a
 * keyboard sequence, or a short repeated pattern. There are no composition rules, and a listed word
 * with additions is allowed, because such rules lead to passwords like {@code Password1!} (OWASP
 * ASVS 2.1.7, 2.1.9).
 */
final class CommonPasswords {

  private static final Set<String> WORDS = loadWords();

  /** Keyboard and alphabet sequences, each also reversed. */
  private static final List<String> SEQUENCES =
      Stream.of(
              "01234567890123456789",
              "abcdefghijklmnopqrstuvwxyz",
              "qwertyuiopasdfghjklzxcvbnm",
              "qwertzuiopasdfghjklyxcvbnm",
              "azertyuiopqsdfghjklmwxcvbn",
              "1qaz2wsx3edc4rfv5tgb6yhn7ujm8ik9ol0p",
              "1q2w3e4r5t6y7u8i9o0p",
              "q1w2e3r4t5y6u7i8o9p0",
              "zaq12wsxcde34rfvbgt56yhnmju78ik")
          .flatMap(
              sequence -> Stream.of(sequence, new StringBuilder(sequence).reverse().toString()))
          .toList();

  /** A short pattern repeated to the end. */
  private static final Pattern REPETITION = Pattern.compile("(.{1,4}?)\\1+.{0,3}", Pattern.DOTALL);

  private CommonPasswords() {}

  /** Returns whether the password is too common for this user. */
  static boolean isCommon(String password, String username) {
    String folded = Normalizer.normalize(password, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    return WORDS.contains(folded)
        || folded.equals(username.toLowerCase(Locale.ROOT))
        || SEQUENCES.stream().anyMatch(sequence -> sequence.contains(folded))
        || REPETITION.matcher(folded).matches();
  }

  private static Set<String> loadWords() {
    try (InputStream file = CommonPasswords.class.getResourceAsStream("/auth/common_words.txt")) {
      if (file == null) {
        throw new IllegalStateException("Missing resource /auth/common_words.txt");
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .flatMap(line -> Arrays.stream(line.split(" ", -1)))
          .collect(Collectors.toUnmodifiableSet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
