package io.kodama.core.gateway.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RevisionCursorTest {

  private final RevisionCursor position = new RevisionCursor();

  @Test
  void shouldAllowOneReaderUntilAllRevisionsAreSent() {
    position.initialize(3);
    position.addSubscriber(3);

    assertThat(position.announce(4)).isTrue();
    assertThat(position.announce(5)).as("a read is in progress").isFalse();
    assertThat(position.markDelivered(4, false)).isFalse();
    assertThat(position.markDelivered(5, true)).isTrue();
    assertThat(position.announce(6)).isTrue();
  }

  @Test
  void shouldSkipRevisionsWithoutSubscribers() {
    position.initialize(3);

    assertThat(position.announce(9)).isFalse();
    assertThat(position.addSubscriber(3)).isEqualTo(9);
  }

  @Test
  void shouldNotWaitForRevisionMissingFromStore() {
    position.initialize(3);
    position.addSubscriber(3);
    position.announce(9);

    position.reset(2);

    assertThat(position.announce(3)).isTrue();
    assertThat(position.delivered()).isEqualTo(2);
  }
}
