package io.kodama.feature.attachments;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TranscriptTextTest {

  @ParameterizedTest
  @ValueSource(strings = {"A sentence. ", "word ", "見積を送ります。", "あ", "𠮷", "line\n"})
  void shouldSplitTheLongestTextIntoPassagesWithoutLoss(String unit) {
    var transcript = new Transcript(unit.repeat(Transcript.MAX_CHARS / unit.length()), "host");

    assertThat(String.join("", transcript.passages())).isEqualTo(transcript.text());
    assertThat(transcript.passages())
        .hasSizeLessThan(1_000)
        .allMatch(passage -> passage.length() <= 1_000 && passage.startsWith(unit));
  }

  @Test
  void shouldReplaceCharactersThatCannotBeStored() {
    assertThat(new Transcript(" a\0b\uD800c\nd 𠮷\n", "host").text()).isEqualTo("a b c\nd 𠮷");
    assertThat(new Transcript(" \n", "host").passages()).isEmpty();
  }
}
