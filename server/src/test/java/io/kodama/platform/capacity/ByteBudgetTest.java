package io.kodama.platform.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.capacity.SharedByteBudget.Admission;
import org.junit.jupiter.api.Test;

class ByteBudgetTest {

  @Test
  void shouldRejectWhatDoesNotFitUntilBytesAreReleased() {
    ByteBudget budget = new ByteBudget(100);
    assertThat(budget.tryReserve(60)).isTrue();
    assertThat(budget.tryReserve(41)).isFalse();
    assertThat(budget.tryReserve(40)).isTrue();
    assertThat(budget.isExceeded()).isFalse();

    budget.release(60);

    assertThat(budget.tryReserve(41)).isTrue();
  }

  @Test
  void shouldAdmitOneOversizedItem() {
    ByteBudget budget = new ByteBudget(100);

    assertThat(budget.tryReserve(500)).isTrue();
    assertThat(budget.isExceeded()).isTrue();
    assertThat(budget.tryReserve(1)).isFalse();
  }

  @Test
  void shouldLimitEachOwnerAndTheTotal() {
    SharedByteBudget budget = new SharedByteBudget(100, 60);
    assertThat(budget.tryReserve("ann", 50)).isEqualTo(Admission.ADMITTED);
    assertThat(budget.tryReserve("ann", 11)).isEqualTo(Admission.OVER_SHARE);
    assertThat(budget.tryReserve("bob", 50)).isEqualTo(Admission.ADMITTED);
    assertThat(budget.tryReserve("cy", 1)).isEqualTo(Admission.FULL);

    budget.release("ann", 50);

    assertThat(budget.tryReserve("ann", 50)).isEqualTo(Admission.ADMITTED);
    assertThat(budget.usedBytes()).isEqualTo(100);
  }
}
