package io.kodama.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the search for the users that gateways hold. */
class CapacitySearchTest {
  private static CapacitySearch search(int capacity, double throttled, double machineBusy) {
    CapacitySearch search = new CapacitySearch(new ArrayList<>());
    while (search.next(3000, 5000).isPresent()) {
      int users = search.next(3000, 5000).orElseThrow();
      search
          .trials()
          .add(new Trial(4, 0.1, users, 0, 0, users <= capacity, throttled, machineBusy));
    }
    return search;
  }

  @Test
  void shouldFindCapacityAboveAndBelowFirstTrial() {
    assertThat(search(4000, 1, 0.5).held()).isBetween(3740, 4000);
    assertThat(search(1000, 1, 0.5).held()).isBetween(935, 1000);
    assertThat(search(1000, 1, 0.5).isConclusive()).isTrue();
  }

  @Test
  void shouldBeInconclusiveUnlessQuotaWasTheLimit() {
    assertThat(List.of(search(9000, 1, 0.5), search(4000, 0.1, 0.5), search(4000, 1, 1)))
        .noneMatch(CapacitySearch::isConclusive);
  }
}
