package io.kodama.feature.search;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Full-text search. Each API process keeps a Lucene index of all messages. */
public final class SearchFeature implements Feature {

  private static final Logger LOG = LoggerFactory.getLogger(SearchFeature.class);

  private final CoreServices core;
  private final Supplier<Optional<SearchService>> service;

  public SearchFeature(CoreServices core) {
    this(core, () -> open(core));
  }

  public SearchFeature(CoreServices core, Supplier<Optional<SearchService>> service) {
    this.core = core;
    this.service = service;
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new SearchRoutes(service.get(), core.stores().changes(), core.clock()));
  }

  /** Opens the index and starts to fill it. If that fails, the server runs without search. */
  private static Optional<SearchService> open(CoreServices core) {
    Path folder = core.config().get(SearchSettings.GROUP);
    SearchStore store = new PostgresSearchStore(core.database());
    try {
      SearchIndexManager indexes =
          SearchIndexManager.open(new LuceneIndexDirectory(folder), store, core.metrics());
      core.lifecycle().onStop("the search index", indexes::close);
      return Optional.of(new SearchService(store, indexes::activeIndex));
    } catch (IOException e) {
      LOG.warn(
          "Search is disabled: cannot use the directory {} ({}). Check search.dir",
          folder,
          StartupException.rootMessage(e));
      return Optional.empty();
    }
  }
}
