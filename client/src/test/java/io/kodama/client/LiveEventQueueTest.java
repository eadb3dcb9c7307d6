package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Keep;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LiveEventQueueTest {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final LiveEventQueue events = new LiveEventQueue();

  @Test
  void shouldSendEventsInCallOrder() {
    assertThat(events.add(event("heart", "1", null), true)).isTrue();
    assertThat(events.add(event("cursor", "2", Keep.HERE), true)).isTrue();
    assertThat(events.add(event("price", "3", Keep.LAST), true)).isTrue();

    assertThat(drain(0)).containsExactly("heart 1", "cursor 2", "price 3");
    assertThat(events.deadline(0)).isEqualTo(Outbox.NEVER);
  }

  @Test
  void shouldResendOnlyConnectionScopedValuesAfterReconnect() {
    events.add(event("heart", "1", null), true);
    events.add(event("cursor", "2", Keep.HERE), true);
    events.add(event("gone", "2", Keep.HERE), true);
    events.add(event("price", "3", Keep.LAST), true);
    events.onDisconnected();
    assertThat(events.add(event("heart", "4", null), false)).isFalse();
    assertThat(events.add(event("price", "5", Keep.LAST), false)).isFalse();
    assertThat(events.add(event("cursor", "6", Keep.HERE), false)).isFalse();
    events.add(event("cursor", "7", Keep.HERE), false);
    events.add(event("gone", "null", Keep.HERE), false);

    events.onConnected();
    assertThat(drain(0)).containsExactly("cursor 7");
    events.onDisconnected();
    events.onConnected();
    assertThat(drain(0)).containsExactly("cursor 7");
  }

  @Test
  void shouldLeaveCapacityForNewEventsWhileResending() {
    for (int i = 0; i < 30; i++) {
      events.add(event("value" + i, "1", Keep.HERE), false);
    }
    events.onConnected();

    assertThat(drain(5)).hasSize(20);
    assertThat(events.deadline(6)).isEqualTo(5 + SECOND);
    events.add(event("heart", "1", null), true);
    assertThat(drain(6)).containsExactly("heart 1");
    assertThat(drain(5 + SECOND)).hasSize(10);
  }

  @Test
  void shouldResendConnectionScopedValueAfterTemporaryRejection() {
    events.add(event("cursor", "1", Keep.HERE), true);
    events.add(event("heart", "1", null), true);
    drain(0);

    assertThat(events.onRejected("a", "heart", true, 7)).isFalse();
    assertThat(events.onRejected("a", "cursor", true, 7)).isTrue();
    assertThat(drain(6)).isEmpty();
    assertThat(drain(7)).containsExactly("cursor 1");

    assertThat(events.onRejected("a", "cursor", false, 9)).isFalse();
    events.onDisconnected();
    events.onConnected();
    assertThat(drain(9)).isEmpty();
  }

  @Test
  void shouldBeBounded() {
    for (int i = 0; i < 2_000; i++) {
      assertThat(events.add(event("heart", "1", null), true)).isEqualTo(i < 256);
    }
    assertThat(events.add(event("late", "1", Keep.HERE), true)).isFalse();
    assertThat(drain(0)).hasSize(257).endsWith("late 1");

    for (int i = 0; i < 2_000; i++) {
      events.add(event("value" + i, "1", Keep.HERE), false);
    }
    events.onConnected();
    int repeated = 0;
    for (int second = 1; second <= 100; second++) {
      repeated += drain(second * SECOND).size();
    }
    assertThat(repeated).isEqualTo(1_000);
  }

  private List<String> drain(long now) {
    List<String> sent = new ArrayList<>();
    while (events.next(now) instanceof ClientFrame.Event event) {
      sent.add(event.name() + " " + event.data());
    }
    return sent;
  }

  private static ClientFrame.Event event(String name, String data, @Nullable Keep keep) {
    return new ClientFrame.Event("a", name, data, keep);
  }
}
