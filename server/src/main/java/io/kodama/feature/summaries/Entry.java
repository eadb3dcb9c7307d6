package io.kodama.feature.summaries;

import static io.kodama.platform.runtime.Json.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One line of a prompt's input: a message, or a point of an earlier answer.
 *
 * @param seqs the messages that an answer may cite for it
 * @param author the display name; null for a point
 * @param kind the kind of a point; null for a message
 */
record Entry(List<Long> seqs, @Nullable String author, @Nullable String kind, String text) {

  private static final int MIN_SPLIT_LENGTH = 100;

  static Entry ofMessage(long seq, String author, String text) {
    return new Entry(List.of(seq), author, null, text);
  }

  static Entry of(Point point) {
    return new Entry(point.seqs(), null, point.kind(), point.text());
  }

  /** Returns a JSON object, so that no text or name can pass for another message. */
  String toJson() {
    ObjectNode line = JSON.createObjectNode();
    if (author != null) {
      line.put("seq", seqs.getFirst()).put("author", author);
    } else {
      seqs.forEach(line.put("kind", kind).putArray("seqs")::add);
    }
    return line.put("text", text).toString();
  }

  boolean canSplit() {
    return text.length() >= MIN_SPLIT_LENGTH;
  }

  /** Splits the text near its middle: at a space if there is one, never within a code point. */
  List<Entry> halves() {
    int middle = text.length() / 2;
    int space = text.lastIndexOf(' ', middle);
    int at = space > middle / 2 ? space : text.offsetByCodePoints(middle, 1);
    return List.of(
        new Entry(seqs, author, kind, text.substring(0, at)),
        new Entry(seqs, author, kind, text.substring(at)));
  }
}
