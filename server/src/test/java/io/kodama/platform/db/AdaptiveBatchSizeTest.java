package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AdaptiveBatchSizeTest {

  private final AdaptiveBatchSize sizer = new AdaptiveBatchSize();

  @Test
  void shouldHalveBatchAfterFailureAndDoubleAfterSuccess() {
    sizer.recordFailure(2_000);
    assertThat(sizer.current()).isEqualTo(1_000);
    sizer.recordSuccess(999);
    assertThat(sizer.current()).isEqualTo(1_000);
    sizer.recordSuccess(1_000);
    assertThat(sizer.current()).isEqualTo(2_000);
  }

  /** During an outage there is often only one draft to retry, but there are hundreds after it. */
  @Test
  void shouldKeepMinimumBatchSizeAfterOutage() {
    for (int i = 0; i < 20; i++) {
      sizer.recordFailure(1);
    }
    assertThat(sizer.current()).isEqualTo(AdaptiveBatchSize.MIN_BATCH_SIZE);
  }
}
