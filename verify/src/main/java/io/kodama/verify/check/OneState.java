package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.State;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that an old page plus all later changes equals a fresh page. The state that a device
 * assembled across all its connections must exactly match a fresh read of the room.
 */
final class OneState implements Promise {

  private record Copy(State state, long line) {}

  private final Findings findings = new Findings("One state");

  /** States by reader, then by device, then by sequence number. */
  private final Map<Integer, Map<String, Map<Long, Copy>>> copies = new TreeMap<>();

  @Override
  public void see(Event event, long line) {
    if (event instanceof Event.Copied copied) {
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
              (device, held) -> {
                if (!device.equals(Event.FRESH)) {
                  compare(user, device, held, fresh);
                }
              });
        });
    return findings.verdict();
  }

  private void compare(int user, String device, Map<Long, Copy> held, Map<Long, Copy> fresh) {
    Set<Long> places = new TreeSet<>(held.keySet());
    places.addAll(fresh.keySet());
    for (long seq : places) {
      findings.checked();
      Copy own = held.get(seq);
      Copy now = fresh.get(seq);
      if (own == null || now == null || !own.state().text().equals(now.state().text())) {
        findings.broken(
            "device %s of user %d has another message at %d than the room"
                .formatted(device, user, seq),
            own == null ? 0 : own.line(),
            now == null ? 0 : now.line());
      }
    }
  }
}
