package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.CloseHits.Passage;
import io.kodama.feature.search.index.TextSegmenter;
import io.kodama.feature.search.index.lucene.IndexTokens.Token;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Generates the tokens of a message's files. Each passage has its own range of positions, so the
 * position of a match identifies its passage.
 */
final class FileTokens {

  private static final int POSITIONS_PER_PASSAGE = 2_048;
  private static final int PASSAGES_PER_FILE = 1_024;

  private int position = -1;

  private FileTokens() {}

  /**
   * Returns the tokens lazily, because all of them would take many times the memory of the text.
   *
   * @param files the passages of each file
   */
  static Iterator<Token> of(List<List<String>> files) {
    FileTokens tokens = new FileTokens();
    return IntStream.range(0, files.size())
        .boxed()
        .flatMap(
            file ->
                IntStream.range(0, Math.min(PASSAGES_PER_FILE, files.get(file).size()))
                    .mapToObj(number -> new Passage(file, number)))
        .toList()
        .stream()
        .flatMap(each -> tokens.tokenize(each, files.get(each.file()).get(each.number())).stream())
        .iterator();
  }

  static Passage passageAt(int position) {
    int passage = position / POSITIONS_PER_PASSAGE;
    return new Passage(passage / PASSAGES_PER_FILE, passage % PASSAGES_PER_FILE);
  }

  private List<Token> tokenize(Passage passage, String text) {
    int start = (passage.file() * PASSAGES_PER_FILE + passage.number()) * POSITIONS_PER_PASSAGE;
    List<Token> tokens = new ArrayList<>();
    for (Token token : IndexTokens.ofPassage(TextSegmenter.split(text))) {
      int increment = tokens.isEmpty() ? start - position : token.positionIncrement();
      if (position + increment >= start + POSITIONS_PER_PASSAGE) {
        break;
      }
      position += increment;
      tokens.add(new Token(token.text(), increment));
    }
    return tokens;
  }
}
