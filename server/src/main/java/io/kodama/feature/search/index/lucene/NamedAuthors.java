package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.AuthorName;
import io.kodama.feature.search.index.Phrase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;

/**
 * The names in a query that belong to authors in the searched rooms.
 *
 * @param messages what those authors wrote
 * @param inFirstPerson those of the messages in which the authors refer to themselves
 */
record NamedAuthors(List<AuthorName> names, FixedBitSet messages, FixedBitSet inFirstPerson) {

  /** The factor for the score of a message by a named author. */
  private static final double AUTHOR_FACTOR = 1.5;

  /** In their own messages, "I" and "my" stand for the name. */
  private static final double FIRST_PERSON_FACTOR = 2;

  private static final List<BytesRef> FIRST_PERSON =
      Stream.of("i", "im", "ive", "my", "we", "our", "ich", "mein", "meine", "私", "僕", "俺", "我")
          .map(BytesRef::new)
          .sorted()
          .toList();

  /**
   * A name can also be an ordinary word, such as "will". Unless the query marks it as a name, its
   * users must therefore have written at least as many messages as contain it.
   */
  static NamedAuthors of(List<AuthorName> candidates, DocSets docs, FixedBitSet searched)
      throws IOException {
    NamedAuthors authors = new NamedAuthors(new ArrayList<>(), docs.empty(), docs.empty());
    for (AuthorName name : candidates) {
      FixedBitSet written = docs.empty();
      docs.addTokens(
          MessageDocuments.USER,
          name.users().stream().map(user -> new BytesRef(user.toString())).sorted().toList(),
          written);
      written.and(searched);
      int count = written.cardinality();
      if (count > 0 && (name.marked() || count >= countMentions(name, docs, searched))) {
        authors.names.add(name);
        authors.messages.or(written);
      }
    }
    if (!authors.names.isEmpty()) {
      docs.addTokens(MessageDocuments.TEXT, FIRST_PERSON, authors.inFirstPerson);
      authors.inFirstPerson.and(authors.messages);
    }
    return authors;
  }

  /** Returns the factor for a message's score, which is above 1 if a named author wrote it. */
  double factorOf(int doc) {
    return inFirstPerson.get(doc) ? FIRST_PERSON_FACTOR : messages.get(doc) ? AUTHOR_FACTOR : 1;
  }

  private static long countMentions(AuthorName name, DocSets docs, FixedBitSet searched)
      throws IOException {
    FixedBitSet mentions = docs.empty();
    docs.addMatches(
        LuceneQueries.quoted(MessageDocuments.TEXT, new Phrase(name.name(), true)), mentions);
    return FixedBitSet.intersectionCount(mentions, searched);
  }
}
