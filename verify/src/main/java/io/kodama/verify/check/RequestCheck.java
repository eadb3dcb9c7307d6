package io.kodama.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.verify.history.Event;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the outcome of concurrent responses to a request that needs all of its assignees, and of a
 * reassignment. A reassignment may drop a finished part of a task, but never a decision.
 */
final class RequestCheck implements GuaranteeCheck {

  private final ViolationCollector findings = new ViolationCollector("Tasks and approvals");

  /** The changes of the requests that have no outcome yet, by request and line. */
  private final Map<Long, Map<Long, Event.RequestChange>> changes = new HashMap<>();

  private long concurrentRequests;

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.RequestChange change ->
          changes.computeIfAbsent(change.n(), _ -> new TreeMap<>()).put(line, change);
      case Event.RequestOutcome outcome -> check(outcome, line);
      default -> {}
    }
  }

  private void check(Event.RequestOutcome outcome, long line) {
    findings.countCase();
    Map<String, String> parts = new HashMap<>();
    for (JsonNode assignee : outcome.request().path("assignees")) {
      parts.put(assignee.path("user_id").asText(), assignee.path("status").asText());
    }
    Map<Long, Event.RequestChange> own = changes.getOrDefault(outcome.n(), Map.of());
    changes.remove(outcome.n());
    if (isConcurrent(own.values())) {
      concurrentRequests++;
    }
    boolean mayBeReassigned =
        own.values().stream()
            .anyMatch(change -> change.action().equals(Event.ASSIGN) && !isRejected(change));
    own.forEach(
        (changeLine, change) -> {
          String part = parts.get(change.user());
          boolean isApplied =
              change.action().equals(Event.ASSIGN) ? part != null : change.action().equals(part);
          boolean isDropped = part == null && change.action().equals("done") && mayBeReassigned;
          if (change.status() == 200 && !isApplied && !isDropped) {
            report(outcome, "lost a confirmed '" + change.action() + "'", changeLine, line);
          } else if (isRejected(change) && isApplied) {
            report(outcome, "has a rejected '" + change.action() + "'", changeLine, line);
          }
        });
    String status = statusOf(parts.values());
    if (!status.equals(outcome.request().path("status").asText())) {
      report(outcome, "must have the status " + status, line);
    }
    boolean isOpen = status.equals("open");
    List<String> owedBy =
        parts.keySet().stream().filter(user -> isOpen && "open".equals(parts.get(user))).toList();
    if (outcome.awaited() != isOpen || !Set.copyOf(owedBy).equals(Set.copyOf(outcome.owedBy()))) {
      report(outcome, "is in the wrong users' lists", line);
    }
  }

  /** Returns whether a response and a reassignment were in flight at the same time. */
  private static boolean isConcurrent(Collection<Event.RequestChange> changes) {
    for (Event.RequestChange assignment : changes) {
      for (Event.RequestChange response : changes) {
        if (assignment.action().equals(Event.ASSIGN)
            && !response.action().equals(Event.ASSIGN)
            && assignment.began() < response.at()
            && response.began() < assignment.at()) {
          return true;
        }
      }
    }
    return false;
  }

  /** After several tries, an earlier one may have been applied. */
  private static boolean isRejected(Event.RequestChange change) {
    return change.status() / 100 == 4 && change.tries() == 1;
  }

  private static String statusOf(Collection<String> parts) {
    return List.of("declined", "open", "done", "approved").stream()
        .filter(parts::contains)
        .findFirst()
        .orElse("unknown");
  }

  private void report(Event.RequestOutcome outcome, String problem, Long... lines) {
    findings.addViolation("request " + outcome.n() + " " + problem, lines);
  }

  @Override
  public Verdict verdict() {
    return findings.verdict(concurrentRequests + " with a response during the reassignment");
  }
}
