package io.kodama.feature.search;

import io.kodama.feature.search.index.lucene.LuceneShelf;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The search index of this process. */
public final class SearchPlace {

  private static final Logger LOG = LoggerFactory.getLogger(SearchPlace.class);

  private SearchPlace() {}

  /** Opens it and begins to fill it. A chat that cannot search is still a chat: then nothing. */
  public static Optional<Finder> open(
      Path folder, SearchStore store, Metrics metrics, Lifecycle lifecycle) {
    try {
      Indexes indexes = Indexes.open(new LuceneShelf(folder), store, metrics);
      lifecycle.onStop("the search index", indexes::close);
      return Optional.of(new Finder(store, indexes::answering));
    } catch (IOException e) {
      LOG.warn(
          "nobody can search on this server: the folder {} cannot be used ({}); see search.dir",
          folder,
          StartFailure.root(e));
      return Optional.empty();
    }
  }
}
