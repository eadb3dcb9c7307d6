package io.kodama.client;

/** Assembles a text from pieces that may be repeated, overlapping or missing. Not thread-safe. */
final class StreamText {

  private final StringBuilder text = new StringBuilder();

  /** The newest run of consecutive pieces after a gap. A fetched text may end before it does. */
  private final StringBuilder ahead = new StringBuilder();

  private int aheadOffset;

  /** Returns the text up to the first gap. It only grows. */
  String text() {
    return text.toString();
  }

  boolean hasGap() {
    return aheadOffset > text.length();
  }

  void add(int offset, String piece) {
    if (offset <= text.length()) {
      append(offset, piece);
      append(aheadOffset, ahead);
      return;
    }
    if (offset != aheadOffset + ahead.length()) {
      ahead.setLength(0);
      aheadOffset = offset;
    }
    ahead.append(piece);
  }

  private void append(int offset, CharSequence piece) {
    int overlap = text.length() - offset;
    if (overlap >= 0 && overlap < piece.length()) {
      text.append(piece, overlap, piece.length());
    }
  }
}
