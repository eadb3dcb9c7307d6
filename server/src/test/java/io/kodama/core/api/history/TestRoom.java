package io.kodama.core.api.history;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Credential;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.Viewer;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A room that its only member changes through the stores. */
record TestRoom(StoreFixture store, RoomId id, UserId author) {

  static TestRoom create(StoreFixture store) {
    UserId author = store.user();
    return new TestRoom(store, store.group(List.of(author)), author);
  }

  Membership membership() {
    return store.rooms.findMembership(id, author).orElseThrow();
  }

  Viewer viewer() {
    return new Viewer(author, Credential.NONE, true);
  }

  void send(String text) {
    store.send(id, author, text);
  }

  void change(long seq, Change change) {
    ChangeRequest request = new ChangeRequest(id, seq, author, change, false, Instant.EPOCH, NOW);
    assertThat(store.changes.apply(List.of(request))).hasOnlyElementsOfType(Outcome.Done.class);
  }

  void expireAll() {
    new PostgresRetentionStore(store.database).expire(id, 1, NOW.plus(Duration.ofDays(2)));
  }
}
