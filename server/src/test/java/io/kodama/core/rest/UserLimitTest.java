package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.kodama.model.UserId;
import org.junit.jupiter.api.Test;

class UserLimitTest {

  private static final UserId ANN = new UserId(1);

  private final UserConcurrencyLimit limit = new UserConcurrencyLimit(2, "exports");

  private void assertAnnIsRejected() {
    assertThatExceptionOfType(ApiException.class)
        .isThrownBy(() -> limit.acquire(ANN))
        .withMessageContaining("RATE_LIMITED: You already have 2 exports in progress");
  }

  @Test
  void shouldRejectOnlyUserAtLimitUntilPermitIsReleased() {
    UserConcurrencyLimit.Permit first = limit.acquire(ANN);
    limit.acquire(ANN);

    assertAnnIsRejected();
    limit.acquire(new UserId(2));
    limit.acquire(null);

    first.close();
    limit.acquire(ANN);
    assertAnnIsRejected();
  }
}
