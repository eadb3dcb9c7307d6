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

  private final List<TraceSpan> exported = new ArrayList<>();

  @Test
  void shouldParentEverySpanToMessageRegardlessOfOrder() {
    try (MessageTracer gateway = MessageTracer.sampling(1, exported::add);
        MessageTracer worker = MessageTracer.sampling(1, exported::add)) {
      Instant committed = ACCEPTED.plusMillis(20);
      gateway.recordAck(MESSAGE, ACCEPTED);
      gateway.recordDelivery(MESSAGE, committed);
      worker.recordCommit(MESSAGE, ACCEPTED, committed, System.nanoTime(), "42", 7);
    }

    assertThat(exported)
        .extracting(TraceSpan::name)
        .containsExactly("ack", "deliver", "message", "wait", "commit");
    TraceSpan message = exported.get(2);
    assertThat(message.parent()).isZero();
    assertThat(exported).allMatch(span -> span.trace().equals(MESSAGE));
    assertThat(exported)
        .filteredOn(span -> !span.equals(message))
        .allMatch(span -> span.parent() == message.id());
    assertThat(exported).extracting(TraceSpan::id).doesNotHaveDuplicates();
    assertThat(exported).noneMatch(span -> span.until().isBefore(span.from()));
  }

  @Test
  void shouldSampleSameMessagesInEveryProcess() {
    List<TraceSpan> elsewhere = new ArrayList<>();
    try (MessageTracer one = MessageTracer.sampling(10, exported::add);
        MessageTracer other = MessageTracer.sampling(10, elsewhere::add)) {
      for (int i = 0; i < 10_000; i++) {
        UUID message = UUID.randomUUID();
        one.recordAck(message, ACCEPTED);
        other.recordDelivery(message, ACCEPTED);
      }
    }
    assertThat(exported).hasSizeBetween(800, 1200);
    assertThat(elsewhere)
        .extracting(TraceSpan::trace)
        .isEqualTo(exported.stream().map(TraceSpan::trace).toList());
  }

  @Test
  void shouldNotAllocateForUnsampledMessage() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (MessageTracer off = MessageTracer.disabled()) {
      long before = threads.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < 100_000; i++) {
        off.recordAck(MESSAGE, ACCEPTED);
        off.recordCommit(MESSAGE, ACCEPTED, ACCEPTED, 0, MESSAGE, i);
        off.recordDelivery(MESSAGE, ACCEPTED);
      }
      assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(10_000);
    }
  }
}
