package io.kodama.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.ResultMetric;
import java.util.List;
import org.junit.jupiter.api.Test;

class RowResultTest {

  private static RowResult.Side peer(Double... values) {
    return new RowResult.Side("peer", true, List.of(values));
  }

  private static List<Double> medianAndLead(Row row, RowResult.Side... sides) {
    return new RowResult(row, List.of(sides)).metrics().stream().map(ResultMetric::value).toList();
  }

  @Test
  void shouldCompareMedianWithTheFastestPeer() {
    assertThat(medianAndLead(Row.MESSAGES, peer(900.0, 10.0, 60.0), peer(5.0), peer(10.0, 30.0)))
        .containsExactly(60.0, 3.0);
  }

  @Test
  void shouldReportLossBelowOneWhenLowerIsBetter() {
    assertThat(medianAndLead(Row.MEMORY, peer(40.0), peer(80.0), peer(20.0)))
        .containsExactly(40.0, 0.5);
  }

  @Test
  void shouldNotTreatBareLoopAsPeer() {
    var bare = new RowResult.Side("bare", false, List.of(100.0));

    assertThat(medianAndLead(Row.LARGE_ROOM, peer(50.0), peer(25.0), bare))
        .containsExactly(50.0, 2.0);
  }

  @Test
  void shouldClaimNoLeadIfPeerFailed() {
    assertThat(medianAndLead(Row.MESSAGES, peer(50.0), peer(1.0), peer()).getLast()).isNaN();
  }
}
