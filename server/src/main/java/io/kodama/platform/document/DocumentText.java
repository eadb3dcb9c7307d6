package io.kodama.platform.document;

import java.util.ArrayList;
import java.util.List;

/** The passages of a document, in document order. Not thread-safe. */
public final class DocumentText {

  static final int MAX_PASSAGE_CHARS = 1_000;
  static final int MAX_PASSAGES = 1_000;
  static final int MAX_CHARS = 256 * 1024;

  private final List<String> passages = new ArrayList<>();
  private final List<Integer> pages = new ArrayList<>();
  private int chars;

  /**
   * Adds a passage from an untrusted process.
   *
   * @param page starts at 1, or is always 0 in a format without pages
   * @throws IllegalArgumentException if the passage exceeds a limit, is out of order, or contains a
   *     control character other than a line feed or half of a surrogate pair
   */
  public void add(int page, String passage) {
    boolean isInOrder =
        pages.isEmpty() ? page == 0 || (page > 0 && isEmpty()) : page >= pages.getLast();
    if (!isInOrder
        || passage.isBlank()
        || passage.length() > MAX_PASSAGE_CHARS
        || passages.size() == MAX_PASSAGES
        || chars + passage.length() > MAX_CHARS
        || !passage.matches("[\n[^\\p{Cc}\\p{Cs}]]*+")) {
      throw new IllegalArgumentException("invalid passage at index " + passages.size());
    }
    passages.add(passage);
    chars += passage.length();
    if (page > 0) {
      pages.add(page);
    }
  }

  public boolean isEmpty() {
    return passages.isEmpty();
  }

  public List<String> passages() {
    return List.copyOf(passages);
  }

  /** Returns the page or slide number of each passage, or nothing for a format without pages. */
  public List<Integer> pages() {
    return List.copyOf(pages);
  }
}
