package io.kodama.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line in the index of a deduplicated archive.
 *
 * @param id identifies the copy in the {@link BackupUploadStore}
 * @param path relative to {@code files.dir}
 */
record UploadReference(long id, Fingerprint content, String path) {

  private static final Pattern LINE =
      Pattern.compile("([0-9a-f]{16}) (\\d{1,18}-[0-9a-f]{8}) (.+)");

  static UploadReference parse(String line) throws IOException {
    Matcher fields = LINE.matcher(line);
    if (!fields.matches()) {
      throw new IOException("the archive's index of uploads is damaged");
    }
    return new UploadReference(
        HexFormat.fromHexDigitsToLong(fields.group(1)),
        Fingerprint.parse(fields.group(2)),
        fields.group(3));
  }

  byte[] toLine() {
    return (HexFormat.of().toHexDigits(id) + " " + content + " " + path + "\n").getBytes(UTF_8);
  }
}
