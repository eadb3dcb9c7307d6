package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.ListedMessage;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.feature.mentions.MentionStore;
import io.kodama.feature.threads.ThreadStore;
import io.kodama.feature.threads.ThreadStore.ThreadWithUnread;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests lists that read from the external message store when a room is deleted during the read of a
 * page.
 */
class RemoteListsIT {

  private final FailingRemoteMessageStore remote =
      new FailingRemoteMessageStore(new MemoryRemoteMessageStore());
  private final StoreFixture store = new StoreFixture(TestPostgres.withLongTransactions());
  private final UserId ann = store.user();
  private final UserId ben = store.user();
  private final RoomId keptRoom = store.group(List.of(ann, ben));
  private final RoomId deletedRoom = store.group(List.of(ann, ben));

  @BeforeEach
  void open() {
    store.database.useRemoteStore(remote, true, Duration.ofMinutes(1));
    for (RoomId room : List.of(keptRoom, deletedRoom)) {
      Message question = store.send(room, ann, "question");
      Placement inThread = new Placement(null, question.seq(), false, false);
      store.messages.append(
          List.of(new DraftBuilder(room, ben, "@user" + ann, NOW).placement(inThread).build()));
    }
    store.elapse(Duration.ofMinutes(1));
    sweep();
    remote.beforeRead(
        () -> {
          store.rooms.delete(deletedRoom, Actor.OPERATOR, NOW);
          sweep();
        });
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void sweep() {
    RemoteStoreCleanup sweep =
        new RemoteStoreCleanup(store.database, requireNonNull(store.database.remote()));
    while (sweep.step()) {}
  }

  @Test
  void shouldContinueToOlderMentions() {
    MentionStore mentions = new MentionStore(store.database);

    Slice<ListedMessage> first = mentions.list(ann, null, 1);

    assertThat(first.items()).isEmpty();
    assertThat(first.nextCursor()).isNotNull();
    assertThat(mentions.list(ann, first.nextCursor(), 1).items())
        .extracting(listed -> listed.message().roomId())
        .containsExactly(keptRoom);
  }

  @Test
  void shouldContinueToOlderThreads() {
    ThreadStore threads = new ThreadStore(store.database);

    Slice<ThreadWithUnread> first = threads.listFollowed(ann, null, null, 1);

    assertThat(first.items()).isEmpty();
    assertThat(first.nextCursor()).isNotNull();
    assertThat(threads.listFollowed(ann, null, first.nextCursor(), 1).items())
        .extracting(followed -> followed.message().roomId())
        .containsExactly(keptRoom);
  }
}
