package io.kodama.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StoredHistoryTest {

  private static final List<String> PAGE =
      LongStream.range(100, 150).mapToObj(MessageTexts::text).toList();

  @Test
  void shouldAcceptFullPageInEitherOrder() {
    assertThat(PAGE).allMatch(text -> text.matches("\\d{16} [a-z ]{82}\\."));
    assertThat(StoredHistory.verifyPage(PAGE, 150)).isEqualTo(100);
    assertThat(StoredHistory.verifyPage(PAGE.reversed(), 150)).isEqualTo(100);
  }

  @Test
  void shouldRejectShortOverlappingAndRepetitivePages() {
    assertThatThrownBy(() -> StoredHistory.verifyPage(PAGE.subList(0, 10), 150))
        .hasMessageContaining("has 10 new");
    assertThatThrownBy(() -> StoredHistory.verifyPage(PAGE, 149))
        .hasMessageContaining("has 49 new");
    assertThatThrownBy(
            () -> StoredHistory.verifyPage(Collections.nCopies(50, PAGE.getFirst()), 150))
        .hasMessageContaining("has 1 new");
  }
}
