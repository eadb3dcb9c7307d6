package io.kodama.core.store;

import static io.kodama.model.MessageRequest.Kind.APPROVAL;
import static io.kodama.model.MessageRequest.Kind.TASK;
import static io.kodama.model.MessageRequest.Status.APPROVED;
import static io.kodama.model.MessageRequest.Status.DECLINED;
import static io.kodama.model.MessageRequest.Status.DONE;
import static io.kodama.model.MessageRequest.Status.OPEN;
import static io.kodama.model.MessageRequest.Status.RETURNED;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeRules.StoredResponse;
import io.kodama.core.store.MessageChangeRules.Verdict;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageId;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.MessageRequest.Status;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestRulesTest {

  private static final Instant NOW = Instant.parse("2027-01-08T09:00:00Z");
  private static final String TEXT = "A laptop";
  private static final UserId AUTHOR = new UserId(1);
  private static final UserId BEN = new UserId(2);
  private static final UserId CY = new UserId(3);
  private static final UserId DEE = new UserId(4);
  private static final UserId ADMIN = new UserId(5);
  private static final Verdict UNCHANGED = new Verdict.Unchanged();

  private Message message =
      new Message(new RoomId(1), 1, new MessageId(1), AUTHOR, new UUID(0, 1), "text", TEXT, NOW);

  private static Change set(Kind kind, boolean needsAll, UserId... users) {
    List<Assignee> assignees = Stream.of(users).map(Assignee::new).toList();
    return new Change.SetRequest(new MessageRequest(kind, null, assignees, needsAll, null, null));
  }

  private static Change approval(UserId... users) {
    return set(APPROVAL, true, users);
  }

  private static Change respond(Status status) {
    return new Change.RespondToRequest(status, TEXT);
  }

  private Verdict evaluate(UserId user, Change change) {
    ChangeRequest request =
        new ChangeRequest(
            message.roomId(), 1, user, change, user.equals(ADMIN), Instant.EPOCH, NOW);
    return MessageChangeRules.evaluate(message, request, List.of(), false, StoredResponse.NONE, 0);
  }

  private void apply(UserId user, Change change) {
    Verdict verdict = evaluate(user, change);
    assertThat(verdict).isInstanceOf(Verdict.Changed.class);
    message = ((Verdict.Changed) verdict).message();
  }

  private void assertRejected(UserId user, Change change, RejectionReason reason) {
    assertThat(evaluate(user, change)).isEqualTo(new Verdict.Rejected(reason));
  }

  private MessageRequest request() {
    return Objects.requireNonNull(message.extras().request());
  }

  @Test
  void shouldKeepTheRequesterAndTheResponsesOfRemainingAssignees() {
    apply(DEE, set(TASK, true, BEN, CY));
    apply(BEN, respond(DONE));
    apply(CY, set(TASK, true, BEN, AUTHOR));

    assertThat(request().requesterOf(message)).isEqualTo(DEE);
    assertThat(request().assignees())
        .containsExactly(new Assignee(BEN, DONE, NOW), new Assignee(AUTHOR));
    assertThat(evaluate(CY, set(TASK, true, BEN, AUTHOR))).isEqualTo(UNCHANGED);
  }

  @Test
  void shouldFinishATaskWithOneResponseOrAllAndOpenItAgain() {
    apply(AUTHOR, set(TASK, false, BEN, CY));
    apply(BEN, respond(DONE));
    assertThat(request().status()).isEqualTo(DONE);

    apply(AUTHOR, set(TASK, true, BEN, CY));
    assertThat(request().status()).isEqualTo(OPEN);
    apply(CY, respond(DONE));
    assertThat(request().status()).isEqualTo(DONE);

    apply(BEN, respond(OPEN));
    assertThat(request().assignees()).contains(new Assignee(BEN));
    assertThat(request().status()).isEqualTo(OPEN);
  }

  @Test
  void shouldAcceptOnlyTheResponsesOfTheKindFromAssignees() {
    assertRejected(BEN, respond(DONE), RejectionReason.NOT_ASSIGNEE);
    apply(AUTHOR, set(TASK, false, BEN));
    assertRejected(CY, respond(DONE), RejectionReason.NOT_ASSIGNEE);
    assertRejected(BEN, respond(APPROVED), RejectionReason.BAD_RESPONSE);
    assertRejected(BEN, respond(RETURNED), RejectionReason.BAD_RESPONSE);

    apply(AUTHOR, new Change.RemoveRequest());
    apply(AUTHOR, approval(BEN));
    assertRejected(BEN, respond(DONE), RejectionReason.BAD_RESPONSE);
    assertRejected(BEN, respond(OPEN), RejectionReason.BAD_RESPONSE);
  }

  @Test
  void shouldNotChangeTheKindOfAMessage() {
    apply(AUTHOR, set(TASK, false, BEN));
    assertRejected(AUTHOR, approval(BEN), RejectionReason.OTHER_KIND);

    message =
        message.with(MessageExtras.NONE.withConfirmations(MessageExtras.Confirmations.REQUESTED));
    assertRejected(AUTHOR, set(TASK, false, BEN), RejectionReason.OTHER_KIND);

    apply(AUTHOR, new Change.Delete());
    assertRejected(AUTHOR, set(TASK, false, BEN), RejectionReason.DELETED);
    assertRejected(BEN, respond(DONE), RejectionReason.DELETED);
  }

  @Test
  void shouldLetOnlyTheAuthorChooseApprovers() {
    assertRejected(BEN, approval(CY), RejectionReason.NOT_REQUESTER);
    apply(AUTHOR, approval(BEN));
    assertRejected(ADMIN, approval(CY), RejectionReason.NOT_REQUESTER);
    apply(AUTHOR, approval(CY));
  }

  @Test
  void shouldBindADecisionToItsTextAndApprovers() {
    apply(AUTHOR, approval(BEN, CY));
    assertRejected(BEN, new Change.RespondToRequest(APPROVED, "x"), RejectionReason.TEXT_CHANGED);
    apply(BEN, respond(APPROVED));

    assertThat(evaluate(BEN, respond(APPROVED))).isEqualTo(UNCHANGED);
    assertRejected(BEN, respond(DECLINED), RejectionReason.DECIDED);
    assertRejected(AUTHOR, new Change.Edit("Two laptops", null), RejectionReason.HAS_RESPONSES);
    assertRejected(AUTHOR, approval(BEN), RejectionReason.DECIDED);
    assertRejected(AUTHOR, approval(BEN, DEE), RejectionReason.DECIDED);
    assertRejected(AUTHOR, approval(BEN, CY, DEE), RejectionReason.DECIDED);
  }

  @Test
  void shouldEndAnApprovalWithTheFirstDecline() {
    apply(AUTHOR, approval(BEN, CY));
    apply(BEN, respond(DECLINED));

    assertThat(request().status()).isEqualTo(DECLINED);
    assertRejected(CY, respond(APPROVED), RejectionReason.DECIDED);
    assertRejected(ADMIN, new Change.RemoveRequest(), RejectionReason.DECIDED);
    assertThat(evaluate(CY, new Change.ReturnRequest())).isEqualTo(UNCHANGED);
  }

  @Test
  void shouldReplaceAReturnedApproverButNotFinishWithoutOne() {
    apply(AUTHOR, approval(BEN, CY));
    apply(BEN, respond(APPROVED));
    assertThat(evaluate(BEN, new Change.ReturnRequest())).isEqualTo(UNCHANGED);
    apply(CY, new Change.ReturnRequest());
    assertThat(request().status()).isEqualTo(RETURNED);

    assertRejected(AUTHOR, approval(BEN), RejectionReason.DECIDED);
    apply(AUTHOR, approval(BEN, DEE));
    apply(DEE, respond(APPROVED));
    assertThat(request().status()).isEqualTo(APPROVED);
  }

  @Test
  void shouldReturnATaskOnlyIfNoAssigneeCanFinishIt() {
    apply(AUTHOR, set(TASK, false, BEN, CY));
    apply(BEN, new Change.ReturnRequest());
    assertThat(request().status()).isEqualTo(OPEN);

    apply(CY, new Change.ReturnRequest());
    assertThat(request().status()).isEqualTo(RETURNED);
  }

  @Test
  void shouldLetTheRequesterTheAuthorAndModeratorsRemoveARequest() {
    for (UserId user : List.of(DEE, AUTHOR, ADMIN)) {
      apply(DEE, set(TASK, false, BEN));
      assertRejected(BEN, new Change.RemoveRequest(), RejectionReason.NOT_REQUESTER);
      apply(user, new Change.RemoveRequest());
      assertThat(message.extras()).isEqualTo(MessageExtras.NONE);
    }
  }
}
