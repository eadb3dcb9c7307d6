package io.kodama.verify.history;

import java.util.List;

/**
 * The state of a message as one reader sees it.
 *
 * @param n the message number
 * @param wording the number of its text, or {@link #NONE} if it was deleted
 * @param own the reader's own reactions
 * @param text the complete serialized message, for comparison
 */
public record MessageState(
    long seq, long n, long rev, long wording, List<String> own, String text) {

  public static final long NONE = -1;

  public MessageState {
    own = List.copyOf(own);
  }
}
