package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RemoteTextTest {
  @Test
  void shouldReplaceCharactersThatCannotBeStoredOrShown() {
    assertThat(RemoteText.sanitize("\0a\r\n b\ud800c\u009b拒否🙂\udc00")).isEqualTo("a b c 拒否🙂");
  }

  @Test
  void shouldTruncateBetweenCodePoints() {
    assertThat(RemoteText.sanitize("a" + "🙂".repeat(100_000))).isEqualTo("a" + "🙂".repeat(999));
  }
}
