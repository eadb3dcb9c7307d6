package io.kodama.feature.importexport.imports;

import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A task or an approval in a Kodama export. Users have their source ids.
 *
 * @param requester null if it is the author
 * @param dueDay in days since 1970
 * @param dueMillis 0 for none
 */
public record SourceRequest(
    MessageRequest.Kind kind,
    @Nullable String requester,
    List<SourceAssignee> assignees,
    boolean needsAll,
    @Nullable Long dueDay,
    long dueMillis) {

  /**
   * @param respondedMillis 0 for none
   */
  public record SourceAssignee(String user, MessageRequest.Status status, long respondedMillis) {}

  /** Without one of its assignees, a request could appear approved or done. */
  boolean hasUnknownAssignee(SourceAccounts accounts) {
    return assignees.stream().anyMatch(assignee -> accounts.sourceUser(assignee.user()) == null);
  }

  /** Returns null if an assignee has no account. */
  @Nullable MessageRequest toRequest(SourceAccounts accounts) {
    Map<UserId, Assignee> resolved = new LinkedHashMap<>();
    for (SourceAssignee assignee : assignees) {
      UserId user = accounts.userId(assignee.user());
      if (user == null) {
        return null;
      }
      // Two users can be mapped to one account, which must not turn a refusal into an approval.
      resolved.merge(
          user,
          new Assignee(user, assignee.status(), time(assignee.respondedMillis())),
          (first, second) -> second.status() == MessageRequest.Status.DECLINED ? second : first);
    }
    return new MessageRequest(
        kind,
        requester == null ? null : accounts.userId(requester),
        List.copyOf(resolved.values()),
        needsAll,
        dueDay == null ? null : LocalDate.ofEpochDay(dueDay),
        time(dueMillis));
  }

  private static @Nullable Instant time(long millis) {
    return millis == 0 ? null : Instant.ofEpochMilli(millis);
  }
}
