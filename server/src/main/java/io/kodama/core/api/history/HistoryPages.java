package io.kodama.core.api.history;

import io.kodama.core.room.RoomCache;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.db.ReadCache;
import io.kodama.platform.db.ReadCache.Lookup;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Serves history pages from a cache that is never invalidated. The room's version is part of the
 * key, so a change that any process commits leads to a new key for the pages that it affects.
 * Thread-safe.
 *
 * <p>A page is read after its version. It can be newer than its key, but never older.
 */
public final class HistoryPages {

  private enum CacheResult {
    HIT,
    MISS
  }

  private static final Meter.Counters REQUESTS =
      new Meter.Counters(
          "kodama.history.cache.requests",
          "Requests for history pages, by whether the page cache served them",
          "result",
          CacheResult.class);
  private static final Meter.Gauge SIZE =
      new Meter.Gauge("kodama.history.cache.bytes", "Estimated memory of the cached history pages");

  private final ReadCache<PageKey, EncodedPage> cache =
      new ReadCache<>(HeapShare.HISTORY_PAGE_CACHE, EncodedPage::sizeBytes);
  private final PageLoader loader;
  private final PageLoader shadowLoader;
  private final RecentChanges recentChanges;
  private final RoomStore rooms;
  private final MessageChangeStore changes;
  private final Metrics metrics;

  public HistoryPages(
      RoomStore rooms, MessageStore messages, MessageChangeStore changes, Metrics metrics) {
    PageLoader.Reader store = PageLoader.readerOf(messages);
    this.recentChanges = new RecentChanges(changes);
    this.loader = new PageLoader(new RecentMessages(store, rooms), changes);
    this.shadowLoader = new PageLoader(store, changes);
    this.rooms = rooms;
    this.changes = changes;
    this.metrics = metrics;
    metrics.register(REQUESTS);
    metrics.register(SIZE, cache::sizeBytes);
  }

  /**
   * Returns a page as the viewer sees it.
   *
   * @param member the viewer's membership, which must have been read during this request
   * @throws ApiException if the query refers to a message that does not exist
   */
  public EncodedPage read(
      Membership member, Viewer viewer, HistoryQuery query, boolean acceptsGzip) {
    if (!viewer.mayRead()) {
      throw new IllegalStateException("a caller without the read right requested history");
    }
    query.requireMessages(member.version().lastSeq());
    Supplier<EncodedPage> load = () -> loader.load(member, viewer, query, acceptsGzip);
    PageKey key = PageKey.of(member, query, recentChanges.known(member), acceptsGzip);
    Lookup<EncodedPage> found = lookUp(key, viewer, load);
    if (found.isHit() && found.value().rev() < member.version().lastRev()) {
      // The changes are read only if there is a page to keep.
      PageKey current = PageKey.of(member, query, recentChanges.current(member), acceptsGzip);
      found = current.equals(key) ? found : lookUp(current, viewer, load);
    }
    EncodedPage page = found.value().atLeastAt(member.version().lastRev());
    metrics.increment(found.isHit() ? CacheResult.HIT : CacheResult.MISS);
    assert !found.isHit()
            || matchesStore(
                page, member, () -> shadowLoader.load(member, viewer, query, acceptsGzip))
        : "stale cached response in room " + member.room().roomId() + " for " + query;
    return page;
  }

  /**
   * Viewers share a page if their {@code mine} flags and image keys are equal. The flags are
   * determined for every request, because the visibility of an anonymous vote depends on the
   * credential.
   */
  private Lookup<EncodedPage> lookUp(PageKey key, Viewer viewer, Supplier<EncodedPage> load) {
    Lookup<EncodedPage> first = cache.get(key, load);
    if (!first.isHit()) {
      return first;
    }
    List<Message> own = changes.withOwnReactions(viewer, first.value().personalized());
    if (own.equals(first.value().personalized())) {
      return first;
    }
    Lookup<EncodedPage> variant = cache.get(key.variantWith(own), load);
    return !variant.isHit() || own.equals(variant.value().personalized())
        ? variant
        : new Lookup<>(load.get(), false);
  }

  private boolean matchesStore(EncodedPage cached, Membership member, Supplier<EncodedPage> load) {
    return RoomCache.matchesStore(rooms, member, () -> isEqual(load.get(), cached));
  }

  /** A longer {@code rev} can lift a new page above the minimum size for compression. */
  private static boolean isEqual(EncodedPage stored, EncodedPage cached) {
    return stored.body().gzipped() != cached.body().gzipped()
        ? stored.rev() == cached.rev()
        : Arrays.equals(stored.body().bytes(), cached.body().bytes());
  }
}
