package io.kodama.feature.mailbox.mime;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The header of an email or a part (RFC 5322, 2.2).
 *
 * @param isComplete whether every line was understood
 * @param end the offset of the body
 */
record HeaderBlock(EmailHeaders headers, boolean isComplete, long end) {

  /** Further fields are skipped. */
  private static final int MAX_BYTES = 256 << 10;

  /** A field, or the separator line of an mbox file. */
  private static final Pattern FIELD = Pattern.compile("[!-9;-~]++[ \t]*+:|From ");

  static HeaderBlock read(LineScanner lines) throws IOException {
    List<StringBuilder> fields = new ArrayList<>();
    long start = lines.next();
    boolean isComplete = true;
    while (lines.advance() && !lines.text().isEmpty()) {
      String line = lines.text();
      if (lines.next() - start > MAX_BYTES) {
        isComplete = false;
      } else if (FIELD.matcher(line).lookingAt()) {
        fields.add(new StringBuilder(line));
      } else if (fields.isEmpty()) {
        // A body without a header.
        return new HeaderBlock(new EmailHeaders(fields), true, start);
      } else {
        // Without indentation, this is a badly folded field or a body without its blank line.
        isComplete &= lines.startsWith(' ') || lines.startsWith('\t');
        fields.getLast().append(' ').append(line.strip());
      }
    }
    return new HeaderBlock(new EmailHeaders(fields), isComplete, lines.next());
  }
}
