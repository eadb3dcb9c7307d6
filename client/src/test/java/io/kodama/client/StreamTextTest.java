package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class StreamTextTest {

  @Test
  void shouldKeepPiecesThatArriveDuringFetch() {
    StreamText text = new StreamText();
    text.add(2, "cd");
    text.add(4, "e");
    assertThat(text.hasGap()).isTrue();
    text.add(0, "abc");
    assertThat(text.text()).isEqualTo("abcde");
    assertThat(text.hasGap()).isFalse();
  }

  @Test
  void shouldHoldGrowingPrefixForAnyPieces() {
    String whole = "abcdefghijklmnopqrstuvwxyz";
    Random random = new Random(1);
    for (int run = 0; run < 50; run++) {
      StreamText text = new StreamText();
      for (int i = 0; i < 60; i++) {
        String before = text.text();
        int from = random.nextInt(20);
        text.add(from, whole.substring(from, from + random.nextInt(7)));
        assertThat(text.text()).startsWith(before);
        assertThat(whole).startsWith(text.text());
      }
    }
  }
}
