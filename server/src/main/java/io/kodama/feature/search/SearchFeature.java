package io.kodama.feature.search;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.feature.search.index.lucene.LuceneIndexDirectory;
import io.kodama.feature.search.relay.SearchRelay;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.InstanceName;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Full-text search. Up to {@code search.replicas} API servers keep a Lucene index of all messages,
 * and the others query theirs.
 */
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
            sharedService.get().orElseGet(this::open),
            core.stores().changes(),
            SearchLimits.forRequests(),
            core.clock()));
  }

  /**
   * Describes why this process's index is damaged, unusable or paused, from the detection until the
   * repaired index has caught up. Empty during a first build or a requested rebuild, and in a
   * process without the API role. Thread-safe and non-blocking.
   */
  public Optional<String> problem() {
    return Optional.ofNullable(indexes).flatMap(SearchIndexManager::problem);
  }

  /** Returns the number of messages in this process's index. Thread-safe. */
  public long indexedMessages() {
    return Optional.ofNullable(indexes).map(SearchIndexManager::messageCount).orElse(0L);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(ReplicaStore.DELETE_EXPIRED);
  }

  private SearchService open() {
    SearchStore store = new PostgresSearchStore(core.database(), UploadPolicy.of(core)::isScanning);
    var directory = new LuceneIndexDirectory(core.config().get(SearchSettings.GROUP).dir());
    ItemGuard guard = core.jobs().replayGuard(SearchIndexManager.INDEXING, core.database());
    var manager = new SearchIndexManager(directory, store, guard, core.metrics(), core.clock());
    core.lifecycle().onStop("the search index", manager::close);
    indexes = manager;
    if (core.config().composition() == Composition.CLUSTER) {
      return new SearchService(store, joinCluster(manager));
    }
    manager.start(core.jobs());
    return new SearchService(store, manager);
  }

  private ClusterIndexes joinCluster(SearchIndexManager local) {
    Config config = core.config();
    String instance = InstanceName.of(config.serverName());
    var replicas =
        new ReplicaStore(core.database(), instance, config.get(SearchSettings.GROUP).replicas());
    var relay = new SearchRelay(config.rabbitUrls(), instance, SearchRelay.TIMEOUT);
    var cluster = new ClusterIndexes(local, replicas, relay);
    var lease = new ReplicaLease(replicas, local);
    core.lifecycle().onStop("the search relay", relay::close);
    core.lifecycle().onStop("the search lease", lease::release);
    List<ScheduledJob> jobs =
        List.of(relay.start(core.jobs(), cluster::runLocally), lease.start(core.jobs()));
    core.lifecycle().onStop("the search jobs", () -> jobs.forEach(ScheduledJob::close));
    return cluster;
  }
}
