package io.kodama.platform.ids;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class IdGeneratorTest {

  private static final long START = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();
  private static final int COUNTERS = 4096;

  private final AtomicLong millis = new AtomicLong(START);
  private final IdGenerator ids =
      new IdGenerator(NodeNumber.fixed(5), () -> Instant.ofEpochMilli(millis.get()));

  @Test
  void shouldGenerateUniqueIdsAcrossThreads() throws Exception {
    int threads = 4;
    int each = 50_000;
    long[][] generated = new long[threads][each];
    CountDownLatch start = new CountDownLatch(1);
    List<Thread> running =
        IntStream.range(0, threads)
            .mapToObj(
                thread ->
                    Thread.ofPlatform()
                        .start(
                            () -> {
                              awaitUnchecked(start);
                              for (int i = 0; i < each; i++) {
                                generated[thread][i] = ids.getAsLong();
                              }
                            }))
            .toList();
    start.countDown();
    for (Thread thread : running) {
      thread.join();
    }

    for (long[] threadIds : generated) {
      assertThat(threadIds).isSorted();
    }
    assertThat(Arrays.stream(generated).flatMapToLong(LongStream::of).distinct().count())
        .isEqualTo((long) threads * each);
  }

  @Test
  void shouldEncodeMillisecondsNodeAndCounter() {
    long first = ids.getAsLong();
    long second = ids.getAsLong();

    assertThat(Instant.ofEpochMilli(millisOf(first))).isEqualTo(Instant.ofEpochMilli(START));
    assertThat(first >>> 12 & 1023).isEqualTo(5);
    assertThat(second - first).isEqualTo(1);
  }

  @Test
  void shouldBeOrderedByTime() {
    long before = ids.getAsLong();
    millis.incrementAndGet();

    assertThat(ids.getAsLong()).isGreaterThan(before);
  }

  @Test
  void shouldStayMonotonicWhenClockJumpsBack() {
    long before = ids.getAsLong();
    millis.addAndGet(-60_000);

    long after = ids.getAsLong();

    assertThat(after).isGreaterThan(before);
    assertThat(millisOf(after)).isEqualTo(START);
  }

  @Test
  void shouldBorrowFromTheNextMillisecond() {
    List<Long> generated = new ArrayList<>();
    for (int i = 0; i < 2 * COUNTERS + 1; i++) {
      generated.add(ids.getAsLong());
    }

    assertThat(generated).isSorted().doesNotHaveDuplicates();
    assertThat(millisOf(generated.getFirst())).isEqualTo(START);
    assertThat(millisOf(generated.get(COUNTERS))).isEqualTo(START + 1);
    assertThat(millisOf(generated.getLast())).isEqualTo(START + 2);
  }

  @Test
  void shouldStayPositiveUntilTheEndOf2094() {
    millis.set(Instant.parse("2094-12-31T23:59:59Z").toEpochMilli());

    assertThat(ids.getAsLong()).isPositive();
  }

  @Test
  void shouldDiscardTimeReadWhileLeaseExpired() {
    // The process is suspended right after checking its lease, and resumes an hour later.
    ExpiringLease stopped = new ExpiringLease(1);
    ExpiringLease next = new ExpiringLease(2);
    List<ExpiringLease> leases = new ArrayList<>(List.of(stopped, next));
    NodeNumber node =
        new NodeNumber() {
          @Override
          public Lease current() {
            ExpiringLease given = leases.removeFirst();
            if (given.equals(stopped)) {
              millis.addAndGet(3_600_000);
              stopped.held = false;
            } else {
              millis.incrementAndGet();
            }
            return given;
          }

          @Override
          public boolean isReady() {
            return true;
          }

          @Override
          public void close() {}
        };

    long id = new IdGenerator(node, () -> Instant.ofEpochMilli(millis.get())).getAsLong();

    assertThat(id >>> 12 & 1023).isEqualTo(2);
    assertThat(millisOf(id)).isEqualTo(START + 3_600_001);
  }

  private static final class ExpiringLease implements NodeNumber.Lease {
    private final int number;
    private boolean held = true;

    ExpiringLease(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }

    @Override
    public boolean isHeld() {
      return held;
    }
  }

  private static long millisOf(long id) {
    return (id >>> 22) + Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
  }

  private static void awaitUnchecked(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
