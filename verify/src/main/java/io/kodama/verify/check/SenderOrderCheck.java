package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import io.kodama.verify.history.MessageRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Checks that the messages that one connection sends to one room are stored in send order. Only
 * messages that were sent once, never rejected and acked on that connection count. A message that
 * was rejected or retried on another connection may legitimately be stored later.
 */
final class SenderOrderCheck implements GuaranteeCheck {

  private final ViolationCollector findings = new ViolationCollector("Sender order");
  private final Map<Long, LongStream.Builder> sent = new HashMap<>();
  private final SendIndex facts;
  private final History history;

  SenderOrderCheck(SendIndex facts, History history) {
    this.facts = facts;
    this.history = history;
  }

  @Override
  public void accept(Event event, long line) {
    if (event instanceof Event.Send send
        && send.conn() != Event.HTTP
        && facts.sendLine(send.n()) == line) {
      sent.computeIfAbsent(((long) send.conn() << 32) | send.room(), any -> LongStream.builder())
          .add(send.n());
    }
  }

  @Override
  public Verdict verdict() {
    sent.values().forEach(builder -> check(builder.build().toArray()));
    return findings.verdict();
  }

  private void check(long[] numbers) {
    MessageRow before = null;
    for (long n : numbers) {
      MessageRow row = history.of(n);
      if (row == null || !facts.wasAckedOnFirstAttempt(n)) {
        continue;
      }
      findings.countCase();
      if (before != null && row.seq() < before.seq()) {
        findings.addViolation(
            "message %d is ordered before message %d, which the same connection sent first"
                .formatted(n, before.n()),
            List.of(facts.sendLine(before.n()), facts.sendLine(n)),
            List.of(row, before));
      }
      before = row;
    }
  }
}
