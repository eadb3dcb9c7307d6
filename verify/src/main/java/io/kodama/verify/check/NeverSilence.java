package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that, by the end of the run, every send and every page request has received a result or an
 * error, or its connection has closed.
 */
final class NeverSilence implements Promise {

  private final Findings findings = new Findings("Never silence");
  private final Map<Integer, Map<Long, Long>> sends = new HashMap<>();
  private final Map<Integer, Map<Long, Long>> questions = new HashMap<>();

  @Override
  public void see(Event event, long line) {
    switch (event) {
      case Event.Send send -> open(sends, send.conn(), send.n(), line);
      case Event.Ack ack -> answered(sends, ack.conn(), ack.n());
      case Event.Refused refused -> answered(sends, refused.conn(), refused.n());
      case Event.Asked asked -> open(questions, asked.conn(), asked.room(), line);
      case Event.Page page -> answered(questions, page.conn(), page.room());
      case Event.PageRefused refused -> answered(questions, refused.conn(), refused.room());
      case Event.Closed closed -> {
        sends.remove(closed.conn());
        questions.remove(closed.conn());
      }
      default -> {}
    }
  }

  private void open(Map<Integer, Map<Long, Long>> all, int conn, long key, long line) {
    if (conn != Event.HTTP) {
      findings.checked();
      all.computeIfAbsent(conn, any -> new HashMap<>()).put(key, line);
    }
  }

  private static void answered(Map<Integer, Map<Long, Long>> all, int conn, long key) {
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
                    findings.broken(
                        "connection %d never heard of message %d".formatted(conn, n), line)));
    questions.forEach(
        (conn, lines) ->
            lines.forEach(
                (room, line) ->
                    findings.broken(
                        "connection %d was never answered about room %d".formatted(conn, room),
                        line)));
    return findings.verdict();
  }
}
