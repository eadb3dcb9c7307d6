package io.kodama.verify.check;

import io.kodama.verify.check.SendIndex.ConnectionOwner;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that, at the end of the run, every connected device has every message of its user's rooms,
 * received live or in a page. Devices request the messages they lack.
 */
final class CompletenessCheck implements GuaranteeCheck {

  private final ViolationCollector findings = new ViolationCollector("Complete delivery");
  private final Map<String, Map<Integer, BitSet>> receivedSeqs = new HashMap<>();
  private final Map<Integer, Long> open = new HashMap<>();
  private final SendIndex facts;
  private final MembershipTimeline memberships;
  private final History history;

  CompletenessCheck(SendIndex facts, MembershipTimeline memberships, History history) {
    this.facts = facts;
    this.memberships = memberships;
    this.history = history;
  }

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Welcome welcome -> open.put(welcome.conn(), line);
      case Event.Closed closed -> open.remove(closed.conn());
      case Event.Received received -> {
        BitSet seqs = seqs(received.conn(), received.room());
        if (seqs != null) {
          seqs.set((int) received.row().seq());
        }
      }
      case Event.Page page -> {
        BitSet seqs = seqs(page.conn(), page.room());
        if (seqs != null) {
          page.rows().forEach(row -> seqs.set((int) row.seq()));
        }
      }
      default -> {}
    }
  }

  private @Nullable BitSet seqs(int conn, int room) {
    ConnectionOwner owner = facts.owner(conn);
    return owner == null
        ? null
        : receivedSeqs
            .computeIfAbsent(name(owner), any -> new HashMap<>())
            .computeIfAbsent(room, any -> new BitSet());
  }

  private static String name(ConnectionOwner owner) {
    return owner.user() + "/" + owner.device();
  }

  @Override
  public Verdict verdict() {
    open.forEach(
        (conn, welcome) -> {
          ConnectionOwner owner = facts.owner(conn);
          if (owner != null) {
            Map<Integer, BitSet> rooms = receivedSeqs.getOrDefault(name(owner), Map.of());
            for (int room : memberships.rooms()) {
              if (memberships.isCertainlyMember(room, owner.user())) {
                check(owner, room, rooms.getOrDefault(room, new BitSet()), welcome);
              }
            }
          }
        });
    return findings.verdict();
  }

  private void check(ConnectionOwner owner, int room, BitSet seqs, long welcome) {
    findings.countCase();
    long last = history.lastSeq(room);
    int missing = seqs.nextClearBit(1);
    if (missing <= last) {
      var row = history.at(room, missing);
      List<Long> lines = new ArrayList<>(List.of(owner.line(), welcome));
      if (row != null) {
        lines.add(facts.sendLine(row.n()));
      }
      findings.addViolation(
          "device %s of user %d is connected but is missing seq %d of room %d, which has %d messages"
              .formatted(owner.device(), owner.user(), missing, room, last),
          lines,
          row == null ? List.of() : List.of(row));
    }
  }
}
