package io.kodama.feature.importexport.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.model.CodePoints;
import io.kodama.model.MessageText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a text that exceeds the limit of a note between lines, preferably before a heading. */
final class NoteSplitter {

  /** Leaves room for edits. */
  private static final int MAX_PART_BYTES = MessageText.MAX_OTHER_BYTES * 7 / 8;

  /** In code points, of up to four bytes each. */
  private static final int MAX_PIECE_LENGTH = MAX_PART_BYTES / 4;

  private static final Pattern FENCE = Pattern.compile("[> ]{0,100}`{3,100}");
  private static final Pattern HEADING = Pattern.compile("#{1,3} ");

  private final List<String> parts = new ArrayList<>();
  private final StringBuilder part = new StringBuilder();
  private int bytes;

  /** The fence of the open code block, which both parts need; otherwise "". */
  private String fence = "";

  private NoteSplitter() {}

  static List<String> split(String text) {
    if (MessageText.checkLong(text) != MessageText.Check.TOO_LONG) {
      return List.of(text);
    }
    NoteSplitter splitter = new NoteSplitter();
    text.lines().forEach(splitter::addLine);
    splitter.endPart();
    return splitter.parts;
  }

  private void addLine(String line) {
    boolean isFence = fence.isEmpty() ? FENCE.matcher(line).matches() : line.equals(fence);
    boolean isHeading = fence.isEmpty() && HEADING.matcher(line).lookingAt();
    if ((isHeading && bytes > MAX_PART_BYTES / 2)
        || (bytes + size(line) > MAX_PART_BYTES && (fence.isEmpty() || !isFence))) {
      endPart();
    }
    for (int from = 0; from < line.length(); ) {
      String rest = line.substring(from, Math.min(line.length(), from + 2 * MAX_PIECE_LENGTH));
      String piece = CodePoints.truncate(rest, MAX_PIECE_LENGTH);
      if (from > 0 && bytes + size(piece) > MAX_PART_BYTES) {
        endPart();
      }
      append(piece);
      from += piece.length();
    }
    append("\n");
    if (isFence) {
      fence = fence.isEmpty() ? line : "";
    }
  }

  private void endPart() {
    String text = part.toString().stripTrailing();
    if (!MessageText.isBlank(null, text)) {
      parts.add(fence.isEmpty() ? text : text + "\n" + fence);
    }
    part.setLength(0);
    bytes = 0;
    append(fence.isEmpty() ? "" : fence + "\n");
  }

  private void append(String text) {
    part.append(text);
    bytes += size(text);
  }

  private static int size(String text) {
    return text.getBytes(UTF_8).length;
  }
}
