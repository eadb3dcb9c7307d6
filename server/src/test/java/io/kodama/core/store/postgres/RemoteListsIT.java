package io.kodama.core.store.postgres;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.Listed;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.postgres.ThreadStore.Followed;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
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
  private final StoreFixture store = new StoreFixture(TestPostgres.withoutRemote());
  private final UserId ann = store.user();
  private final UserId ben = store.user();
  private final RoomId stays = store.group(List.of(ann, ben));
  private final RoomId goes = store.group(List.of(ann, ben));

  @BeforeEach
  void open() {
    store.database.keepMessagesIn(remote, true, Duration.ofMinutes(1));
    for (RoomId room : List.of(stays, goes)) {
      Message question = store.send(room, ann, "question");
      Placement inThread = new Placement(null, question.seq(), false, false);
      store.messages.append(
          List.of(
              new Draft(room, ben, UUID.randomUUID(), "text", "@user" + ann, NOW, null, inThread)));
    }
    store.letPass(Duration.ofMinutes(1));
    sweep();
    remote.beforeRead(
        () -> {
          store.rooms.delete(goes, Actor.OPERATOR, NOW);
          sweep();
        });
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void sweep() {
    RemoteSweep sweep = new RemoteSweep(store.database, requireNonNull(store.database.remote()));
    while (sweep.step()) {}
  }

  @Test
  void shouldGoOnToOlderMentions() {
    MentionStore mentions = new MentionStore(store.database);

    Slice<Listed> first = mentions.mentions(ann, null, 1);

    assertThat(first.items()).isEmpty();
    assertThat(first.nextCursor()).isNotNull();
    assertThat(mentions.mentions(ann, first.nextCursor(), 1).items())
        .extracting(listed -> listed.message().roomId())
        .containsExactly(stays);
  }

  @Test
  void shouldGoOnToOlderThreads() {
    ThreadStore threads = new ThreadStore(store.database);

    Slice<Followed> first = threads.followed(ann, null, 1);

    assertThat(first.items()).isEmpty();
    assertThat(first.nextCursor()).isNotNull();
    assertThat(threads.followed(ann, first.nextCursor(), 1).items())
        .extracting(followed -> followed.message().roomId())
        .containsExactly(stays);
  }
}
