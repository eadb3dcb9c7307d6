package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.platform.db.ReadCache.Lookup;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReadCacheTest {

  private static final long MAX_BYTES = 100_000;
  private static final String PAGE = "x".repeat(10_000);

  private final AtomicLong nanos = new AtomicLong();
  private final ReadCache<Long, String> cache =
      new ReadCache<>(String::length, MAX_BYTES, nanos::get);
  private final FutureTask<Boolean> secondCaller = new FutureTask<>(() -> isHit(1));

  private boolean isHit(long room) {
    return cache.get(room, () -> PAGE).isHit();
  }

  private Lookup<String> loadWhileSecondCallerWaits(Supplier<String> loader) {
    return cache.get(
        1L,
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

    nanos.addAndGet(ReadCache.IDLE_TIMEOUT.toNanos() - 1);
    assertThat(cache.sizeBytes()).isPositive();
    nanos.incrementAndGet();
    assertThat(cache.sizeBytes()).isZero();
  }

  @Test
  void shouldExpireAPageThatIsInUse() {
    isHit(1);

    while (nanos.addAndGet(ReadCache.IDLE_TIMEOUT.toNanos() / 2) < ReadCache.MAX_AGE.toNanos()) {
      assertThat(isHit(1)).isTrue();
    }
    assertThat(isHit(1)).isFalse();
  }
}
