package io.kodama.core.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RendezvousTest {

  @Test
  void shouldGiveEachPartitionToOneWorkerAndNobodyMoreThanAFairShare() {
    Seeds.each(
        random -> {
          int workers = random.nextInt(1, 21);
          int partitions = random.nextInt(1, 257);
          List<String> live = workers(workers, random.nextInt());
          List<Integer> given = new ArrayList<>();
          for (String worker : live) {
            var share = Rendezvous.share(worker, live.reversed(), partitions);
            assertThat(share.size()).isLessThanOrEqualTo(Math.ceilDiv(partitions, workers));
            given.addAll(share);
          }
          assertThat(given)
              .containsExactlyInAnyOrderElementsOf(IntStream.range(0, partitions).boxed().toList());
        });
  }

  /**
   * The share of a departing worker must move. Rebalancing the others moves at most as much again.
   */
  @Test
  void shouldMoveLittleWhenAWorkerGoes() {
    Seeds.each(
        random -> {
          int workers = random.nextInt(4, 21);
          int partitions = workers * 8;
          List<String> before = workers(workers, random.nextInt());
          List<String> after = before.subList(1, before.size());
          Map<Integer, String> was = owners(before, partitions);
          Map<Integer, String> is = owners(after, partitions);

          long moved =
              was.entrySet().stream()
                  .filter(e -> !e.getValue().equals(before.getFirst()))
                  .filter(e -> !e.getValue().equals(is.get(e.getKey())))
                  .count();

          assertThat(moved).isLessThanOrEqualTo(partitions / 3);
        });
  }

  @Test
  void shouldGiveNothingToAWorkerThatIsNotOnTheList() {
    assertThat(Rendezvous.share("stranger", List.of("one", "two"), 8)).isEmpty();
    assertThat(Rendezvous.share("stranger", List.of(), 8)).isEmpty();
  }

  private static List<String> workers(int count, int seed) {
    return IntStream.range(0, count).mapToObj(i -> "worker-" + seed + "-" + i).toList();
  }

  private static Map<Integer, String> owners(List<String> workers, int partitions) {
    Map<Integer, String> owners = new HashMap<>();
    for (String worker : workers) {
      Rendezvous.share(worker, workers, partitions).forEach(p -> owners.put(p, worker));
    }
    return owners;
  }
}
