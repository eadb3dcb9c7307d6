package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RevPositionTest {

  private final RevPosition position = new RevPosition();

  @Test
  void shouldHaveOneReaderUntilAllIsTold() {
    position.settle(3);
    position.enter(3);

    assertThat(position.hear(4)).isTrue();
    assertThat(position.hear(5)).as("somebody reads already").isFalse();
    assertThat(position.tell(4, false)).isFalse();
    assertThat(position.tell(5, true)).isTrue();
    assertThat(position.hear(6)).isTrue();
  }

  @Test
  void shouldPassOverWhatNobodyListensTo() {
    position.settle(3);

    assertThat(position.hear(9)).isFalse();
    assertThat(position.enter(3)).isEqualTo(9);
  }

  @Test
  void shouldNotWaitForWhatTheStoreDoesNotHave() {
    position.settle(3);
    position.enter(3);
    position.hear(9);

    position.rest(2);

    assertThat(position.hear(3)).isTrue();
    assertThat(position.told()).isEqualTo(2);
  }
}
