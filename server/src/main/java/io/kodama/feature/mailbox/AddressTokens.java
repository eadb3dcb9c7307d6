package io.kodama.feature.mailbox;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The secret in {@code mailbox+TOKEN@}. It is lowercase, because mail servers fold the case. */
final class AddressTokens {

  /** 120 bits. */
  private static final int LENGTH = 24;

  private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int CHUNK_BYTES = 64 << 10;

  /** Also matches in Markdown, which may have an escape or an invisible character before the @. */
  private static final Pattern TOKEN =
      Pattern.compile("\\+([A-Za-z2-7]{%d})(?=[\\\\\\p{Cf}]{0,2}@)".formatted(LENGTH));

  private static final String MASK = "+" + "0".repeat(LENGTH);

  private AddressTokens() {}

  static String generate() {
    return RANDOM
        .ints(LENGTH, 0, ALPHABET.length())
        .mapToObj(i -> ALPHABET.substring(i, i + 1))
        .collect(Collectors.joining());
  }

  static String toAddress(String mailbox, String token) {
    return mailbox.replace("@", "+" + token + "@");
  }

  /** Ignores the rest of the address, which a forwarding mail server may have rewritten. */
  static Optional<String> find(String address) {
    return TOKEN.matcher(address).results().map(match -> match.group(1)).findFirst();
  }

  /** Replaces the tokens of all rooms, because a room's members may not know them. */
  static String mask(String text) {
    return TOKEN.matcher(text).replaceAll(MASK);
  }

  /** Masks a file in place. It cannot see a token in an encoded part. */
  static void mask(Path email) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(email.toFile(), "rw")) {
      // Chunks overlap, so that each token is complete in one of them.
      byte[] chunk = new byte[CHUNK_BYTES + 2 * LENGTH];
      for (long start = 0; start < file.length(); start += CHUNK_BYTES) {
        int length = (int) Math.min(chunk.length, file.length() - start);
        file.seek(start);
        file.readFully(chunk, 0, length);
        file.seek(start);
        file.write(mask(new String(chunk, 0, length, ISO_8859_1)).getBytes(ISO_8859_1));
      }
    }
  }
}
