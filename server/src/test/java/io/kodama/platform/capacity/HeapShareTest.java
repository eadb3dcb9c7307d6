package io.kodama.platform.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class HeapShareTest {
  private static final long HEAP = 512L << 20;

  @Test
  void shouldLeaveHeadroomWhenEveryShareIsFull() {
    long all = Arrays.stream(HeapShare.values()).mapToLong(share -> share.bytes(HEAP)).sum();

    assertThat(all).isLessThan(HEAP);
    assertThat(all - HeapShare.BULK_WORK.bytes(HEAP)).isLessThanOrEqualTo(HEAP * 3 / 4);
  }

  @Test
  void shouldAlwaysFitOneItem() {
    assertThat(HeapShare.READS.count(Long.MAX_VALUE)).isEqualTo(1);
  }
}
