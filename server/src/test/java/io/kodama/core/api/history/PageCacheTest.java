package io.kodama.core.api.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.core.api.history.PageCache.Lookup;
import io.kodama.core.rest.EncodedJson;
import io.kodama.core.store.PageRange;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PageCacheTest {

  private static final long MAX_BYTES = 100_000;
  private static final EncodedPage PAGE =
      new EncodedPage(new EncodedJson(new byte[10_000], false), List.of(), List.of());

  private final AtomicLong nanos = new AtomicLong();
  private final PageCache cache = new PageCache(MAX_BYTES, nanos::get);
  private final FutureTask<Boolean> secondCaller = new FutureTask<>(() -> isHit(1));

  private static PageKey key(long room) {
    HistoryQuery query = new HistoryQuery(null, new PageRange.Newest(), null, 50);
    return new PageKey(new RoomId(room), query, 0, 0, 0, Instant.EPOCH, false, null);
  }

  private boolean isHit(long room) {
    return cache.get(key(room), () -> PAGE).isHit();
  }

  private Lookup loadWhileSecondCallerWaits(Supplier<EncodedPage> loader) {
    return cache.get(
        key(1),
        () -> {
          Thread thread = Thread.ofPlatform().start(secondCaller);
          await().until(() -> thread.getState() == Thread.State.WAITING);
          return loader.get();
        });
  }

  @Test
  void shouldShareALoad() throws Exception {
    assertThat(loadWhileSecondCallerWaits(() -> PAGE).isHit()).isFalse();
    assertThat(secondCaller.get()).isTrue();
  }

  @Test
  void shouldNeitherShareNorKeepAFailure() throws Exception {
    RuntimeException failure = new IllegalStateException();

    assertThatThrownBy(
            () ->
                loadWhileSecondCallerWaits(
                    () -> {
                      throw failure;
                    }))
        .isSameAs(failure);

    assertThat(secondCaller.get()).isFalse();
    assertThat(List.of(isHit(1), isHit(1))).containsExactly(false, true);
  }

  @Test
  void shouldLimitItsSize() {
    LongStream.rangeClosed(1, 100).forEach(this::isHit);

    assertThat(cache.sizeBytes()).isBetween(MAX_BYTES / 2, MAX_BYTES);
  }

  @Test
  void shouldBeEmptyWhenIdleDespiteScrapes() {
    isHit(1);

    nanos.addAndGet(PageCache.IDLE_TIMEOUT.toNanos() - 1);
    assertThat(cache.sizeBytes()).isPositive();
    nanos.incrementAndGet();
    assertThat(cache.sizeBytes()).isZero();
  }

  @Test
  void shouldExpireAPageThatIsInUse() {
    isHit(1);

    while (nanos.addAndGet(PageCache.IDLE_TIMEOUT.toNanos() / 2) < PageCache.MAX_AGE.toNanos()) {
      assertThat(isHit(1)).isTrue();
    }
    assertThat(isHit(1)).isFalse();
  }
}
