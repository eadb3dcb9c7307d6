package io.kodama.core.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.ListedMessage;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.UserVisibility;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.mentions.MentionStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the guest rule and group mentions for messages that have left the database. */
class RemoteGuestsAndGroupsIT {
  private final StoreFixture store = new StoreFixture(TestPostgres.withLongTransactions());
  private final UserId ann = store.user();
  private final UserId ben = store.user();

  @BeforeEach
  void open() {
    store.database.useRemoteStore(new MemoryRemoteMessageStore(), true, Duration.ofMinutes(1));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void offloadAll() {
    store.elapse(Duration.ofMinutes(1));
    RemoteStoreCleanup cleanup = new RemoteStoreCleanup(store.database, store.database.remote());
    while (cleanup.step()) {}
    assertThat(store.count("SELECT count(*) FROM messages")).isZero();
  }

  @Test
  void shouldShowOnlyFormerMembersWhoWrote() {
    UserId guest = store.user();
    UserId silent = store.user();
    store.database.transact(
        "create guest",
        connection -> {
          AccountAccess.write(connection, Map.of(guest, new AccountAccess(true, null)));
          return true;
        });
    RoomId room = store.group(List.of(guest, ann, ben, silent));
    store.send(room, ann, "written to the external store");
    store.send(room, ben, "moved there later, @user" + ann);
    offloadAll();
    List<UserId> former = List.of(ann, ben, silent);
    former.forEach(user -> store.rooms.removeMember(room, user, StoreFixture.NOW));

    assertThat(new UserVisibility(store.database).findProfiles(guest, former))
        .extracting(found -> found.user().userId())
        .containsExactlyInAnyOrder(ann, ben);
  }

  @Test
  void shouldKeepGroupMentionUntilAnEditRemovesIt() {
    RoomId room = store.group(List.of(ann, ben));
    new GroupStore(store.database)
        .change(
            Actor.OPERATOR,
            StoreFixture.NOW,
            writer ->
                writer.addMembers(
                    writer.createLocal(1, "team", "Team").orElseThrow(), List.of(ben)));
    store.send(room, ann, "@team");

    assertThat(mentionsAfterEdit(room, "@team please")).hasSize(1);
    assertThat(mentionsAfterEdit(room, "never mind")).isEmpty();
  }

  private List<ListedMessage> mentionsAfterEdit(RoomId room, String text) {
    offloadAll();
    store.changes.apply(
        List.of(
            new ChangeRequest(
                room,
                1,
                ann,
                new Change.Edit(text, null),
                false,
                Instant.EPOCH,
                StoreFixture.NOW)));
    return new MentionStore(store.database).list(ben, null, 10).items();
  }
}
