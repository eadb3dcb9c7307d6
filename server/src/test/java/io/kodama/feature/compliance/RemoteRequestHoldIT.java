package io.kodama.feature.compliance;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.Message;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.MessageRequest.Status;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the hold on an approver when the approval is in the external message store. */
class RemoteRequestHoldIT {
  @AutoClose
  private final StoreFixture store = StoreFixture.withRemote(new MemoryRemoteMessageStore());

  private final UserId author = store.user();
  private final UserId approver = store.user();
  private final RoomId room = store.group(List.of(author, approver));

  private void change(UserId user, Change change) {
    store
        .changes()
        .apply(List.of(new ChangeRequest(room, 1, user, change, false, Instant.EPOCH, NOW)));
  }

  @Test
  void shouldListAndHoldADecidedApproval() {
    store.send(room, author, "A laptop");
    List<Assignee> approvers = List.of(new Assignee(approver));
    change(
        author,
        new Change.SetRequest(
            new MessageRequest(Kind.APPROVAL, null, approvers, true, null, null)));
    change(approver, new Change.RespondToRequest(Status.APPROVED, "A laptop"));
    LegalHoldStore holds = new LegalHoldStore(store.database);
    var hold = holds.create(approver, "Case", Actor.OPERATOR, NOW).orElseThrow();

    var current = store.rooms().find(room).orElseThrow();
    long local =
        store
            .database
            .query(Sql.parse("SELECT count(*) FROM messages"))
            .single(row -> row.getLong(1));
    assertThat(local).as("local messages").isZero();
    assertThat(
            new DataExportStore(store.database).listAnsweredRequests(current, approver, 0).items())
        .map(Message::content)
        .containsExactly("A laptop");

    change(author, new Change.Delete());
    assertThat(new HeldDataStore(store.database).listVersions(hold, 0).items())
        .map(version -> version.record().message().content())
        .containsExactly("A laptop");
  }
}
