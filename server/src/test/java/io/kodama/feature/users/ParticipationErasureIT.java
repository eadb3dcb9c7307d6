package io.kodama.feature.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.MessageExtras;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that erasure removes a user from the messages of other users. */
class ParticipationErasureIT {

  private final ApiFixture api = ApiFixture.shared();
  private final MessageChangeStore changes = new PostgresMessageChangeStore(api.database);
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createGroup(ann, bob);

  @Test
  void shouldEraseCurrentAndRemovedReactions() {
    ApiFixture.sendMessages(ann, room, 2);
    change(ann, 1, new Change.React("kept", true));
    change(bob, 1, new Change.React("current", true));
    change(bob, 2, new Change.React("removed", true));
    change(bob, 2, new Change.React("removed", false));

    eraseBob();

    assertThat(changes.listReactionChanges(room, 0, Long.MAX_VALUE))
        .extracting(own -> own.reaction())
        .containsExactly("kept");
  }

  @Test
  void shouldEraseAVoter() {
    MessageExtras poll = MessageExtras.NONE.withPoll(Poll.of(List.of("Yes", "No"), false, false));
    api.messages.append(List.of(StoreFixture.draft(room, ann.userId(), "Lunch?").asImported(poll)));
    change(bob, 1, new Change.Vote(Set.of(0)));
    String path = "/rooms/" + room + "/messages/1";
    assertThat(ann.get(path).body()).contains(bob.id());

    eraseBob();

    assertThat(ann.get(path).body()).contains("Lunch?").doesNotContain(bob.id());
  }

  private void change(ApiUser user, long seq, Change change) {
    changes.apply(
        List.of(
            new ChangeRequest(
                room, seq, user.userId(), change, false, Instant.EPOCH, ApiFixture.now())));
  }

  private void eraseBob() {
    assertThat(api.admin().delete("/admin/users/" + bob.id() + "?messages=delete").status())
        .isEqualTo(204);
  }
}
