package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.lucene.IndexTokens.Token;
import java.util.Iterator;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;

/** A token stream over a prepared list of tokens, reused for each document. Not thread-safe. */
final class ListTokenStream extends TokenStream {

  private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
  private final PositionIncrementAttribute positionIncrement =
      addAttribute(PositionIncrementAttribute.class);
  private Iterator<Token> tokens = List.<Token>of().iterator();

  ListTokenStream withTokens(Iterator<Token> next) {
    tokens = next;
    return this;
  }

  @Override
  public boolean incrementToken() {
    if (!tokens.hasNext()) {
      return false;
    }
    Token token = tokens.next();
    clearAttributes();
    term.setEmpty().append(token.text());
    positionIncrement.setPositionIncrement(token.positionIncrement());
    return true;
  }
}
