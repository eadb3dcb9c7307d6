package io.kodama.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.platform.telemetry.TraceCollector.RecordedSpan;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TraceExportIT {

  private static final UUID MESSAGE = UUID.fromString("0f0e0d0c-0b0a-4908-87ff-ffffffffffff");
  private static final Instant ACCEPTED = Instant.parse("2026-01-01T00:00:00Z");

  private TraceCollector collector;

  @BeforeEach
  void start() throws IOException {
    collector = new TraceCollector();
  }

  @AfterEach
  void stop() {
    collector.close();
  }

  private MessageTracer tracer(int oneIn, String server) {
    return MessageTracer.sampling(oneIn, collector.endpoint() + "/", server);
  }

  private List<RecordedSpan> spans(Predicate<RecordedSpan> filter) {
    return collector.spans().stream().filter(filter).toList();
  }

  @Test
  void shouldParentEverySpanToMessageRegardlessOfOrder() {
    try (MessageTracer gateway = tracer(1, "gateway \"1\"");
        MessageTracer worker = tracer(1, "worker")) {
      gateway.recordAck(MESSAGE, ACCEPTED);
      gateway.recordDelivery(MESSAGE, Instant.parse("2200-01-01T00:00:00Z")); // clock skew
      worker.recordCommit(MESSAGE, ACCEPTED, ACCEPTED.plusMillis(20), System.nanoTime(), "42", 7);
      await().until(() -> collector.spansOf(MESSAGE).size() == 5);
    }

    RecordedSpan root = spans(span -> span.parent().isEmpty()).getFirst();
    assertThat(root.name()).isEqualTo("message");
    assertThat(root.attributes()).isEqualTo(Map.of("kodama.room_id", "42", "kodama.seq", "7"));
    assertThat(root.startNanos()).isEqualTo(ACCEPTED.getEpochSecond() * 1_000_000_000);
    assertThat(root.endNanos() - root.startNanos()).isEqualTo(20_000_000);
    assertThat(spans(span -> span.parent().equals(root.id())))
        .extracting(span -> span.server() + ": " + span.name())
        .containsExactlyInAnyOrder(
            "gateway \"1\": ack", "gateway \"1\": deliver", "worker: wait", "worker: commit");
    assertThat(collector.spans())
        .allMatch(span -> span.service().equals("kodama") && span.endNanos() >= span.startNanos())
        .extracting(RecordedSpan::id)
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldSampleSameMessagesInEveryProcess() {
    Random random = new Random(1);
    try (MessageTracer one = tracer(10, "one");
        MessageTracer other = tracer(10, "other")) {
      for (int i = 0; i <= 10_000; i++) {
        UUID message = i < 10_000 ? new UUID(random.nextLong(), random.nextLong()) : MESSAGE;
        one.recordAck(message, ACCEPTED);
        other.recordDelivery(message, ACCEPTED);
      }
      await().until(() -> collector.spansOf(MESSAGE).size() == 2);
    }

    List<RecordedSpan> acks = spans(span -> span.server().equals("one"));
    assertThat(acks).hasSizeBetween(800, 1200);
    assertThat(spans(span -> span.server().equals("other")))
        .extracting(RecordedSpan::trace)
        .isEqualTo(acks.stream().map(RecordedSpan::trace).toList());
  }

  @Test
  void shouldDropSpansWhileTheCollectorIsStalled() {
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    collector.pauseUntil(resumed);
    try (MessageTracer tracer = tracer(1, "one")) {
      for (int i = 1; i <= 50_000; i++) {
        tracer.recordAck(new UUID(1, i), ACCEPTED);
      }
      resumed.complete(true);
      await()
          .until(
              () -> {
                tracer.recordAck(MESSAGE, ACCEPTED);
                return !collector.spansOf(MESSAGE).isEmpty();
              });
    }

    assertThat(collector.spans()).hasSizeBetween(8192, 25_000);
  }
}
