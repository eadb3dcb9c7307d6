package io.kodama.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.platform.runtime.StrictText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the keys in a file that age-keygen wrote and an editor or password manager saved. */
final class AgeKeyFile {

  static final String PRIVATE_PREFIX = "AGE-SECRET-KEY-1";

  private static final int MAX_BYTES = 64 * 1024;
  private static final Pattern COMMENT_OR_LABEL = Pattern.compile("#.*|(?i:public key:)");
  private static final Pattern WORD = Pattern.compile("[\\w-]+");

  private AgeKeyFile() {}

  /**
   * Returns the words outside comments. Reads UTF-8 and UTF-16, with or without a byte order mark.
   */
  static List<String> words(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES);
      String text = new String(bytes, StrictText.charsetOf(bytes, UTF_8)).replace("\0", "");
      return WORD.matcher(COMMENT_OR_LABEL.matcher(text).replaceAll(""))
          .results()
          .map(word -> word.group())
          .toList();
    }
  }
}
