package io.kodama.app.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgeRecipientsTest {

  @ParameterizedTest
  @CsvSource({
    "age1pq1qqqq, post-quantum",
    "AGE1PQ1QQQQ, post-quantum",
    "age1pqqqqq, not a valid age public key",
    "AGE-SECRET-KEY-PQ-1QQQQ, found a private key"
  })
  void shouldNameTheProblemWithoutQuotingTheKey(String key, String problem) {
    assertThatThrownBy(() -> AgeRecipients.parse(List.of(key)))
        .hasMessageContaining(problem)
        .hasMessageNotContaining(key);
  }
}
