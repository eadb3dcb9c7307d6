package io.kodama.core.room;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.RoomStore.MemberPage;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes a cached page of members in the database, as another process would. */
class MemberPagesIT {
  private static final StoreFixture STORE = new StoreFixture();

  private final List<UserId> users =
      Stream.generate(STORE::user).limit(MemberPages.MIN_CACHED_MEMBERS + 1).toList();
  private final RoomId room = STORE.group(users);
  private final MemberPages pages = new MemberPages(STORE.database);

  @AfterAll
  static void close() {
    STORE.close();
  }

  private void execute(String statement) {
    STORE.database.write(Sql.parse(statement.replace("USER", users.getLast().toString()))).update();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE room_members SET read_seq = 7 WHERE user_id = USER",
        "UPDATE room_members SET role = 'admin' WHERE user_id = USER",
        "UPDATE room_members SET left_at = now() WHERE user_id = USER",
        "UPDATE users SET display_name = 'Renamed' WHERE user_id = USER",
        "UPDATE users SET is_guest = true WHERE user_id = USER",
        "INSERT INTO profiles (user_id, status_text) VALUES (USER, 'Away')",
      })
  void shouldShowAChange(String statement) {
    MemberPage before = pages.read(room, 0, 100);
    assertThat(pages.read(room, 0, 100)).isEqualTo(before);

    execute(statement);

    assertThat(pages.read(room, 0, 100))
        .isNotEqualTo(before)
        .isEqualTo(new MemberPages(STORE.database).read(room, 0, 100));
  }

  @Test
  void shouldDropAStatusWhenItExpires() {
    execute(
        "INSERT INTO profiles (user_id, status_text, status_until) VALUES (USER, 'Away', now() + interval '1.5 s')");

    await()
        .until(
            () ->
                pages.read(room, 0, 100).members().items().stream()
                    .allMatch(member -> member.profile().status() == null));
  }
}
