package io.kodama.model;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The task or approval that a message asks for.
 *
 * @param requester null if it is the message's author
 * @param assignees distinct users, in the requester's order
 * @param needsAll whether every assignee must respond; always true for an approval
 * @param dueDate the same calendar day in every time zone; null if there is a {@code dueAt}
 */
public record MessageRequest(
    Kind kind,
    @Nullable UserId requester,
    List<Assignee> assignees,
    boolean needsAll,
    @Nullable LocalDate dueDate,
    @Nullable Instant dueAt) {

  public static final int MAX_ASSIGNEES = 50;

  public enum Kind {
    TASK,
    APPROVAL
  }

  /** The state of a request, or of one assignee's part in it. */
  public enum Status {
    OPEN,
    DONE,
    APPROVED,
    DECLINED,
    /** The assignee left the room or lost the account before responding. */
    RETURNED;

    public boolean isResponse() {
      return this != OPEN && this != RETURNED;
    }

    public boolean isDecision() {
      return this == APPROVED || this == DECLINED;
    }
  }

  /**
   * @param respondedAt null unless the status is a response
   */
  public record Assignee(UserId userId, Status status, @Nullable Instant respondedAt) {
    public Assignee(UserId userId) {
      this(userId, Status.OPEN, null);
    }
  }

  /** Returns {@link Status#RETURNED} if the request cannot finish until it is reassigned. */
  public Status status() {
    Status success = kind == Kind.TASK ? Status.DONE : Status.APPROVED;
    int needed = needsAll ? assignees.size() : 1;
    if (count(Status.DECLINED) > 0) {
      return Status.DECLINED;
    }
    if (count(success) >= needed) {
      return success;
    }
    return count(success) + count(Status.OPEN) >= needed ? Status.OPEN : Status.RETURNED;
  }

  public boolean isFinished() {
    return status().isResponse();
  }

  /** Returns whether an approver has approved or declined, which binds the message's text. */
  public boolean hasDecisions() {
    return count(Status.APPROVED) + count(Status.DECLINED) > 0;
  }

  public UserId requesterOf(Message message) {
    return requester == null ? message.userId() : requester;
  }

  public List<UserId> assigneeIds() {
    return assignees.stream().map(Assignee::userId).toList();
  }

  public Optional<Assignee> assignee(UserId user) {
    return assignees.stream().filter(one -> one.userId().equals(user)).findAny();
  }

  /** Replaces the entry of the same user. */
  public MessageRequest with(Assignee changed) {
    return with(
        requester,
        assignees.stream()
            .map(one -> one.userId().equals(changed.userId()) ? changed : one)
            .toList());
  }

  public MessageRequest with(@Nullable UserId newRequester, List<Assignee> newAssignees) {
    return new MessageRequest(kind, newRequester, newAssignees, needsAll, dueDate, dueAt);
  }

  private long count(Status status) {
    return assignees.stream().filter(one -> one.status() == status).count();
  }
}
