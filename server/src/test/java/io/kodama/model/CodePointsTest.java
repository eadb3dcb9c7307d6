package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CodePointsTest {

  @ParameterizedTest
  @CsvSource({
    "abc, 4, abc",
    "abc, 3, abc",
    "abc, 2, ab",
    "abc, 0, ''",
    "𠮷𠮷, 2, 𠮷𠮷",
    "a𠮷b, 2, a𠮷"
  })
  void shouldTruncateByCodePoints(String text, int maxLength, String expected) {
    assertThat(CodePoints.truncate(text, maxLength)).isEqualTo(expected);
  }
}
