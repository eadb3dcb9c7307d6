package io.kodama.core.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RemotePaceTest {

  private final RemotePace pace = new RemotePace();

  @Test
  void shouldTryHalfAfterAFailureAndTwiceAsManyAfterASuccess() {
    pace.failed(2_000);
    assertThat(pace.most()).isEqualTo(1_000);
    pace.succeeded(999);
    assertThat(pace.most()).isEqualTo(1_000);
    pace.succeeded(1_000);
    assertThat(pace.most()).isEqualTo(2_000);
  }

  /** During an outage there is often only one draft to retry, but there are hundreds after it. */
  @Test
  void shouldNotGoOnOneByOneAfterAStoreWasAway() {
    for (int i = 0; i < 20; i++) {
      pace.failed(1);
    }
    assertThat(pace.most()).isEqualTo(RemotePace.LEAST);
  }
}
