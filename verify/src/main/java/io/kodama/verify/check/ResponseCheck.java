package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that, by the end of the run, every send and every page request has received a result or an
 * error, or its connection has closed.
 */
final class ResponseCheck implements GuaranteeCheck {

  private final ViolationCollector findings = new ViolationCollector("Every request answered");
  private final Map<Integer, Map<Long, Long>> sends = new HashMap<>();
  private final Map<Integer, Map<Long, Long>> pageRequests = new HashMap<>();

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Send send -> addPending(sends, send.conn(), send.n(), line);
      case Event.Ack ack -> removePending(sends, ack.conn(), ack.n());
      case Event.SendRejected rejected -> removePending(sends, rejected.conn(), rejected.n());
      case Event.PageRequested request ->
          addPending(pageRequests, request.conn(), request.room(), line);
      case Event.Page page -> removePending(pageRequests, page.conn(), page.room());
      case Event.PageRejected rejected ->
          removePending(pageRequests, rejected.conn(), rejected.room());
      case Event.Closed closed -> {
        sends.remove(closed.conn());
        pageRequests.remove(closed.conn());
      }
      default -> {}
    }
  }

  private void addPending(Map<Integer, Map<Long, Long>> all, int conn, long key, long line) {
    if (conn != Event.HTTP) {
      findings.countCase();
      all.computeIfAbsent(conn, any -> new HashMap<>()).put(key, line);
    }
  }

  private static void removePending(Map<Integer, Map<Long, Long>> all, int conn, long key) {
    Map<Long, Long> mine = all.get(conn);
    if (mine != null) {
      mine.remove(key);
    }
  }

  @Override
  public Verdict verdict() {
    sends.forEach(
        (conn, lines) ->
            lines.forEach(
                (n, line) ->
                    findings.addViolation(
                        "connection %d received no response to message %d".formatted(conn, n),
                        line)));
    pageRequests.forEach(
        (conn, lines) ->
            lines.forEach(
                (room, line) ->
                    findings.addViolation(
                        "connection %d received no response to a request for room %d"
                            .formatted(conn, room),
                        line)));
    return findings.verdict();
  }
}
