package io.kodama.feature.notes;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Actor;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.notes.NoteVersionStore.Version;
import io.kodama.feature.users.UserErasure;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests versions, retention and erasure with and without an external message store. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class NoteLifecycleIT {
  private static final int DAYS = 30;

  private final StoreFixture store;
  private final PostgresRetentionStore retention;
  private final UserId ann;
  private final UserId ben;
  private final RoomId room;

  NoteLifecycleIT(boolean isRemote) {
    store = isRemote ? StoreFixture.withRemote(new MemoryRemoteMessageStore()) : new StoreFixture();
    retention = new PostgresRetentionStore(store.database);
    ann = store.user();
    ben = store.user();
    room = store.group(List.of(ann, ben));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private long sendNote(UserId author, String content) {
    MessageExtras extras = MessageExtras.NONE.withNote(MessageExtras.Note.NEW);
    var draft = new DraftBuilder(room, author, content, NOW).extras(extras).build();
    return StoreFixture.stored(store.messages.append(List.of(draft)).getFirst()).seq();
  }

  private Message read(long seq) {
    return store.messages.readRange(room, seq, seq, 1).getFirst();
  }

  private void change(long seq, UserId user, Change change, Instant at) {
    var request = new ChangeRequest(room, seq, user, change, false, Instant.EPOCH, at);
    assertThat(store.changes.apply(List.of(request)).getFirst()).isInstanceOf(Outcome.Done.class);
  }

  private void edit(long seq, UserId user, String content, Instant at) {
    change(seq, user, new Change.Edit(content, read(seq).revision().rev()), at);
  }

  private List<String> versions(long seq) {
    return new NoteVersionStore(store.database)
        .list(room, seq, null, 100).items().stream().map(Version::content).toList();
  }

  private static Instant day(int number) {
    return NOW.plus(Duration.ofDays(number));
  }

  @Test
  void shouldKeepTheLast50VersionsUntilTheNoteIsDeleted() {
    long note = sendNote(ann, "0");
    long other = sendNote(ann, "other");
    for (int i = 1; i <= 51; i++) {
      edit(note, ben, "" + i, NOW);
    }
    change(note, ann, new Change.Pin(true), NOW);
    assertThat(versions(note)).hasSize(50).startsWith("51", "50").endsWith("2");

    change(note, ann, new Change.Delete(), NOW);
    assertThat(versions(note)).isEmpty();
    assertThat(versions(other)).containsExactly("other");

    store.rooms.delete(room, Actor.OPERATOR, NOW);
    assertThat(versions(other)).isEmpty();
  }

  @Test
  void shouldExpireANoteAfterItsLastEditAndOtherMessagesOnTime() {
    long edited = sendNote(ann, "one");
    long unedited = sendNote(ann, "never edited");
    long later = store.send(room, ben, "later").seq();
    edit(edited, ben, "two", day(20));

    retention.expire(room, DAYS, day(31));
    assertThat(read(edited).content()).isEqualTo("two");
    assertThat(List.of(read(unedited), read(later))).allMatch(Message::isDeleted);
    assertThat(versions(unedited)).isEmpty();
    assertThat(retention.listOverdue(DAYS, day(49), 10)).isEmpty();

    edit(edited, ann, "three", day(40));
    retention.expire(room, DAYS, day(69));
    assertThat(read(edited).content()).isEqualTo("three");

    assertThat(retention.listOverdue(DAYS, day(71), 10))
        .singleElement()
        .matches(overdue -> overdue.since().equals(day(70)));
    retention.expire(room, DAYS, day(71));
    assertThat(read(edited).isDeleted()).isTrue();
    assertThat(versions(edited)).isEmpty();
    assertThat(retention.listOverdue(DAYS, day(71), 10)).isEmpty();
  }

  @Test
  void shouldKeepOnlyTheCurrentTextOfAnErasedUsersSharedNotes() {
    long own = sendNote(ann, "by ann");
    edit(own, ann, "by ann again", NOW);
    long started = sendNote(ann, "ann's line");
    edit(started, ben, "ann's line, ben's line", NOW);
    edit(started, ann, "ben's line", NOW);
    long joined = sendNote(ben, "ben's plan");
    edit(joined, ann, "ben's plan, ann's remark", NOW);
    edit(joined, ben, "ben's new plan, ann's remark", NOW);
    edit(joined, ben, "ben's new plan", NOW);

    new UserErasure(store.database).deleteMessages(ann, NOW);

    assertThat(read(own).isDeleted()).isTrue();
    assertThat(versions(own)).isEmpty();
    assertThat(requireNonNull(read(started).extras().note()).coedited()).isTrue();
    assertThat(versions(started)).containsExactly("ben's line");
    assertThat(versions(joined)).containsExactly("ben's new plan", "ben's plan");
  }
}
