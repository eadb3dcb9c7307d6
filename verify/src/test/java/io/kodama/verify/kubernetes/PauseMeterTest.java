package io.kodama.verify.kubernetes;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageRow;
import io.kodama.verify.kubernetes.PauseMeter.Pauses;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PauseMeterTest {

  private static final MessageRow ROW = new MessageRow(1, 0, 0, 1, 0);

  private final PauseMeter meter = new PauseMeter();

  @Test
  void shouldMeasureFromFirstAttemptAcrossReconnects() {
    meter.accept(new Event.Connect(0, 0, 0, "phone", "proxy"));
    meter.accept(new Event.Send(1_000, 0, 0, 0, 0, 0));
    meter.accept(new Event.Closed(2_000, 0, 1006, "reset"));
    meter.accept(new Event.Connect(3_000, 1, 0, "phone", "proxy"));
    meter.accept(new Event.Closed(4_000, 1, 1006, "refused"));
    meter.accept(new Event.Connect(5_000, 2, 0, "phone", "proxy"));
    meter.accept(new Event.Welcome(6_000, 2, "gateway", Map.of()));
    meter.accept(new Event.Send(7_000, 2, 0, 0, 0, 0));
    meter.accept(new Event.Ack(8_000, 2, 0));
    meter.accept(new Event.Page(9_000, 2, 0, 0, 7_000, 0, List.of(ROW), false));

    assertThat(meter.takeLongest()).isEqualTo(new Pauses(ofMillis(7), ofMillis(8), ofMillis(4)));
    assertThat(meter.takeLongest()).isEqualTo(new Pauses(ZERO, ZERO, ZERO));
  }

  @Test
  void shouldMeasureFirstDeliveryToSlowestPermanentMember() {
    for (int user = 0; user < 3; user++) {
      meter.accept(new Event.Connect(0, user, user, "phone", "proxy"));
    }
    meter.accept(new Event.MembershipRequest(0, 0, false, 0, 2));
    meter.accept(new Event.Send(0, 0, 0, 0, 0, 0));
    meter.accept(new Event.Received(1_000, 0, 0, ROW));
    meter.accept(new Event.Received(2_000, 1, 0, ROW));
    for (int connection : List.of(1, 2, Event.HTTP)) {
      meter.accept(new Event.Page(9_000, connection, 0, 0, 0, 0, List.of(ROW), false));
    }

    assertThat(meter.takeLongest().delivery()).isEqualTo(ofMillis(2));
  }
}
