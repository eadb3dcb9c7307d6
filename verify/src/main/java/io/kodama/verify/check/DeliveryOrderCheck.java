package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks that a connection receives each message of a room at most once, in {@code seq} order. */
final class DeliveryOrderCheck implements GuaranteeCheck {

  private record Last(long seq, long line) {}

  private final ViolationCollector findings = new ViolationCollector("Delivery order");
  private final Map<Integer, Map<Integer, Last>> last = new HashMap<>();

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Received received -> onReceived(received, line);
      case Event.Closed closed -> last.remove(closed.conn());
      default -> {}
    }
  }

  private void onReceived(Event.Received received, long line) {
    findings.countCase();
    long seq = received.row().seq();
    @Nullable Last before =
        last.computeIfAbsent(received.conn(), any -> new HashMap<>())
            .put(received.room(), new Last(seq, line));
    if (before != null && seq <= before.seq()) {
      findings.addViolation(
          "connection %d received seq %d of room %d after seq %d"
              .formatted(received.conn(), seq, received.room(), before.seq()),
          before.line(),
          line);
    }
  }

  @Override
  public Verdict verdict() {
    return findings.verdict();
  }
}
