package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageState;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that an old page plus all later changes equals a fresh page. The state that a device
 * assembled across all its connections must exactly match a fresh read of the room.
 */
final class ConvergenceCheck implements GuaranteeCheck {

  private record Copy(MessageState state, long line) {}

  private final ViolationCollector findings = new ViolationCollector("State convergence");

  /** States by reader, then by device, then by sequence number. */
  private final Map<Integer, Map<String, Map<Long, Copy>>> copies = new TreeMap<>();

  @Override
  public void accept(Event event, long line) {
    if (event instanceof Event.FinalState copied) {
      copies
          .computeIfAbsent(copied.user(), any -> new TreeMap<>())
          .computeIfAbsent(copied.by(), any -> new TreeMap<>())
          .put(copied.state().seq(), new Copy(copied.state(), line));
    }
  }

  @Override
  public Verdict verdict() {
    copies.forEach(
        (user, devices) -> {
          Map<Long, Copy> fresh = devices.getOrDefault(Event.FRESH, Map.of());
          devices.forEach(
              (device, assembled) -> {
                if (!device.equals(Event.FRESH)) {
                  compare(user, device, assembled, fresh);
                }
              });
        });
    return findings.verdict();
  }

  private void compare(int user, String device, Map<Long, Copy> assembled, Map<Long, Copy> fresh) {
    Set<Long> seqs = new TreeSet<>(assembled.keySet());
    seqs.addAll(fresh.keySet());
    for (long seq : seqs) {
      findings.countCase();
      Copy own = assembled.get(seq);
      Copy now = fresh.get(seq);
      if (own == null || now == null || !own.state().text().equals(now.state().text())) {
        findings.addViolation(
            "device %s of user %d has a different message at seq %d than the server"
                .formatted(device, user, seq),
            own == null ? 0 : own.line(),
            now == null ? 0 : now.line());
      }
    }
  }
}
