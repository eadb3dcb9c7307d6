package io.kodama.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TracesTest {

  private static final UUID MESSAGE = UUID.fromString("0f0e0d0c-0b0a-4908-87ff-ffffffffffff");
  private static final Instant ACCEPTED = Instant.parse("2026-01-01T00:00:00Z");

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
