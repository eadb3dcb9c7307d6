package io.kodama.feature.search.index;

import java.util.Set;

/**
 * The English words that make a sentence a question, or join its parts. Their frequency does not
 * reveal them, because "did" and "which" are rare in a chat.
 */
final class FunctionWords {

  private static final Set<String> WORDS =
      Set.of(
          """
          what when where which who whom whose why how many much any some both
          is are was were be been do does did has have had can could should would will
          a an the this that these those there s i you he she it they him her them his its their
          about as at by for from in into of on to with and or if not than then
          say says said we our my me your us but all
          """
              .split("\\s+"));

  private FunctionWords() {}

  /**
   * @param word folded
   */
  static boolean contains(String word) {
    return WORDS.contains(word);
  }
}
