package io.kodama.feature.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.users.ProfileChangeStore.Cursor;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProfileChangesIT {

  private static final Sql RENAME =
      Sql.parse("UPDATE users SET display_name = 'Renamed' WHERE user_id = ANY (:ids)");

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser viewer = api.createUser();
  private final ApiUser ann = api.createUser();

  private String cursor() {
    return viewer.get("/profile-changes").text("next_cursor");
  }

  private JsonNode since(String cursor) {
    return viewer.get("/profile-changes?cursor=" + cursor).json();
  }

  /** Earlier changes are repeated until the transactions of other tests have ended. */
  private String cursorAfterAllChanges() {
    return await()
        .until(
            this::cursor,
            cursor -> {
              JsonNode changes = since(cursor);
              return changes.get("users").isEmpty() && !changes.get("reset").booleanValue();
            });
  }

  private void assertReported(Runnable change) {
    String cursor = cursorAfterAllChanges();
    change.run();
    assertThat(since(cursor).get("users")).contains(viewer.get("/users/" + ann.id()).json());
  }

  private static void assertReset(JsonNode changes) {
    assertThat(changes.get("reset").booleanValue()).isTrue();
    assertThat(changes.get("users")).isEmpty();
  }

  @Test
  void shouldReportEveryKindOfChange() {
    assertReported(() -> ann.patch("/users/me", Map.of("display_name", "Ann")));
    assertReported(() -> ann.patch("/users/me", Map.of("status", Map.of("text", "Lunch"))));
    assertReported(() -> ann.patch("/users/me", Map.of("status", Map.of())));
    assertReported(() -> api.updateUser(ann, "guest", true));
    assertReported(() -> api.updateUser(ann, "deactivated", true));
    assertReported(() -> api.admin().delete("/admin/users/" + ann.id()));
  }

  @Test
  void shouldReportAChangeThatCommitsAfterALaterOne() {
    cursorAfterAllChanges();
    String cursor =
        api.database.transact(
            "rename slowly",
            connection -> {
              Sql.parse("SET LOCAL idle_in_transaction_session_timeout = 0").on(connection).run();
              RENAME.on(connection).setLongs("ids", List.of(ann.userId()), UserId::value).update();
              viewer.patch("/users/me", Map.of("display_name", "Faster"));
              return cursor();
            });

    assertThat(since(cursor).findValuesAsText("user_id")).contains(ann.id());
  }

  @Test
  void shouldResetForACursorThatThisDatabaseDidNotReturn() {
    Cursor valid = Cursor.parse(cursor());

    assertReset(viewer.get("/profile-changes").json());
    assertReset(since(new Cursor(valid.epoch() + 1, valid.xid()).encode()));
    assertReset(since(new Cursor(valid.epoch(), Long.MAX_VALUE).encode()));
  }

  @Test
  void shouldRejectAMalformedCursor() {
    for (String cursor : List.of("", "undefined", "x-y", "1-", "1-2-3", "1-" + "9".repeat(19))) {
      assertThat(since(cursor).path("detail").asText()).as(cursor).contains("cursor must be");
    }
  }

  @Test
  void shouldResetAfterTooManyChanges() {
    List<ApiUser> many = api.createUsers(ProfileChangeStore.MAX_CHANGES + 1);
    String cursor = cursor();

    api.database.write(RENAME).setLongs("ids", many, user -> user.userId().value()).update();

    assertReset(since(cursor));
  }

  @Test
  void shouldResetForAGuestAndAFormerGuest() {
    String asMember = cursor();
    api.updateUser(viewer, "guest", true);
    ann.patch("/users/me", Map.of("display_name", "Hidden"));
    assertReset(since(asMember));

    String asGuest = cursor();
    api.updateUser(viewer, "guest", false);
    assertReset(since(asGuest));
  }
}
