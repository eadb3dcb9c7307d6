package io.kodama.feature.search;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Full-text search. Each API process keeps a Lucene index of all messages. */
public final class SearchFeature implements Feature {

  private final CoreServices core;
  private final Supplier<Optional<SearchService>> sharedService;
  private volatile @Nullable SearchIndexManager indexes;

  public SearchFeature(CoreServices core) {
    this(core, Optional::empty);
  }

  /** Uses the supplied service, if there is one, instead of opening an index. */
  public SearchFeature(CoreServices core, Supplier<Optional<SearchService>> sharedService) {
    this.core = core;
    this.sharedService = sharedService;
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new SearchRoutes(
            sharedService.get().orElseGet(this::open), core.stores().changes(), core.clock()));
  }

  /**
   * Describes why this process's index is damaged or unusable, from the detection until the
   * repaired index has caught up. Empty during a first build or a requested rebuild, and in a
   * process without the API role. Thread-safe and non-blocking.
   */
  public Optional<String> problem() {
    return Optional.ofNullable(indexes).flatMap(SearchIndexManager::problem);
  }

  private SearchService open() {
    SearchStore store = new PostgresSearchStore(core.database());
    var directory = new LuceneIndexDirectory(core.config().get(SearchSettings.GROUP));
    var manager = new SearchIndexManager(directory, store, core.metrics(), core.clock());
    core.lifecycle().onStop("the search index", manager::close);
    manager.start(core.jobs());
    indexes = manager;
    return new SearchService(store, manager);
  }
}
