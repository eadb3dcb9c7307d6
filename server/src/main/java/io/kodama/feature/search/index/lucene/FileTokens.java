package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.CloseHits.Passage;
import io.kodama.feature.search.index.JoinedText;
import io.kodama.feature.search.index.TextSegmenter;
import io.kodama.feature.search.index.TextSegmenter.Segment;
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

  /** Returns the tokens of a range of a file's passages, one passage at a time. */
  static Iterator<Token> of(int file, List<String> passages, int from, int to) {
    FileTokens tokens = new FileTokens();
    return IntStream.range(from, Math.min(to, PASSAGES_PER_FILE))
        .boxed()
        .flatMap(
            number -> tokens.tokenize(new Passage(file, number), passages.get(number)).stream())
        .iterator();
  }

  static Passage passageAt(int position) {
    int passage = position / POSITIONS_PER_PASSAGE;
    return new Passage(passage / PASSAGES_PER_FILE, passage % PASSAGES_PER_FILE);
  }

  private List<Token> tokenize(Passage passage, String text) {
    int start = (passage.file() * PASSAGES_PER_FILE + passage.number()) * POSITIONS_PER_PASSAGE;
    List<Token> tokens = new ArrayList<>();
    List<Segment> segments = new ArrayList<>(TextSegmenter.split(text));
    segments.addAll(JoinedText.segmentsOf(text));
    for (Token token : IndexTokens.ofPassage(segments)) {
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
