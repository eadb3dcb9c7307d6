package io.kodama.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TracesTest {

  private static final UUID MESSAGE = UUID.fromString("0f0e0d0c-0b0a-4908-87ff-ffffffffffff");
  private static final Instant ACCEPTED = Instant.parse("2026-01-01T00:00:00Z");

  private final List<Span> told = new ArrayList<>();

  @Test
  void shouldHangEveryStepBelowTheMessageWhoeverTellsFirst() {
    try (Traces gateway = Traces.oneIn(1, told::add);
        Traces worker = Traces.oneIn(1, told::add)) {
      Instant committed = ACCEPTED.plusMillis(20);
      gateway.acked(MESSAGE, ACCEPTED);
      gateway.delivered(MESSAGE, committed);
      worker.committed(MESSAGE, ACCEPTED, committed, System.nanoTime(), "42", 7);
    }

    assertThat(told)
        .extracting(Span::name)
        .containsExactly("ack", "deliver", "message", "wait", "commit");
    Span message = told.get(2);
    assertThat(message.parent()).isZero();
    assertThat(told).allMatch(span -> span.trace().equals(MESSAGE));
    assertThat(told)
        .filteredOn(span -> !span.equals(message))
        .allMatch(span -> span.parent() == message.id());
    assertThat(told).extracting(Span::id).doesNotHaveDuplicates();
    assertThat(told).noneMatch(span -> span.until().isBefore(span.from()));
  }

  @Test
  void shouldFollowTheSameMessagesEverywhere() {
    List<Span> elsewhere = new ArrayList<>();
    try (Traces one = Traces.oneIn(10, told::add);
        Traces other = Traces.oneIn(10, elsewhere::add)) {
      for (int i = 0; i < 10_000; i++) {
        UUID message = UUID.randomUUID();
        one.acked(message, ACCEPTED);
        other.delivered(message, ACCEPTED);
      }
    }
    assertThat(told).hasSizeBetween(800, 1200);
    assertThat(elsewhere)
        .extracting(Span::trace)
        .isEqualTo(told.stream().map(Span::trace).toList());
  }

  @Test
  void shouldTakeNoMemoryForAMessageThatIsNotFollowed() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (Traces off = Traces.off()) {
      long before = threads.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < 100_000; i++) {
        off.acked(MESSAGE, ACCEPTED);
        off.committed(MESSAGE, ACCEPTED, ACCEPTED, 0, MESSAGE, i);
        off.delivered(MESSAGE, ACCEPTED);
      }
      assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(10_000);
    }
  }
}
