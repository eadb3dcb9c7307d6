package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.rest.BodyBudget.Reservation;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BodyBudgetTest {
  private static final int MIB = 1 << 20;
  private final BodyBudget budget = new BodyBudget(128 * MIB, Duration.ZERO);

  private Reservation open(Permission permission) {
    return budget.open(Endpoint.of("POST", "/", permission, _ -> ApiResponse.noContent()));
  }

  @Test
  void shouldLimitReceivedBytesOfEachPool() {
    Reservation first = open(Permission.PUBLIC);
    assertThat(first.tryGrowTo(MIB)).isTrue();
    assertThat(first.tryGrowTo(8 * MIB)).isTrue();
    assertThat(open(Permission.PUBLIC).tryGrowTo(20_000)).isFalse();
    assertThat(open(Permission.PUBLIC).tryGrowTo(13_000)).isTrue();
    assertThat(open(Permission.ADMIN_MANAGE).tryGrowTo(16 * MIB)).isTrue();

    first.close();
    first.close();

    assertThat(open(Permission.PUBLIC).tryGrowTo(8 * MIB)).isTrue();
    assertThat(open(Permission.PUBLIC).tryGrowTo(20_000)).isFalse();
  }

  @Test
  void shouldAdmitMessagesWhileAnExpensiveBodyIsParsed() {
    Buffer expensive = Buffer.buffer("{".repeat(Endpoint.DEFAULT_MAX_BODY_BYTES));
    try (Reservation first = open(Permission.PUBLIC)) {
      first.reserveParsing(expensive);
      open(Permission.WRITE).reserveParsing(Buffer.buffer("森".repeat(4_100)));
      assertThatThrownBy(() -> open(Permission.WRITE).reserveParsing(expensive))
          .hasMessageStartingWith("BUSY");
    }
    open(Permission.WRITE).reserveParsing(expensive);
  }

  @Test
  void shouldRejectByCostAndNotBySize() {
    open(Permission.ADMIN_MANAGE)
        .reserveParsing(Buffer.buffer("\"18236051738624\",".repeat(100_000)));
    assertThatThrownBy(
            () ->
                open(Permission.ADMIN_MANAGE).reserveParsing(Buffer.buffer("{},".repeat(300_000))))
        .hasMessageStartingWith("TOO_LARGE");
  }
}
