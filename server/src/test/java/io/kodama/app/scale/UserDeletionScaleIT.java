package io.kodama.app.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.scale.CountingDatabase.Reads;
import io.kodama.model.RoomId;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deleting a user must not read the history of other users. */
@Tag("system")
class UserDeletionScaleIT {

  private static final int ROWS = 20_000;

  private final CountingDatabase database = new CountingDatabase();
  private final ApiFixture api = new ApiFixture(database);

  @Test
  void shouldNotScanTheAuditLogOrTheChangesOfARoom() {
    ApiUser leaver = api.createUser();
    RoomId room = api.createGroup(api.createUser(), leaver);
    ApiUser admin =
        api.admin()
            .withClient(
                api.serveWith(with -> with.handlerThreads = CountingDatabase.handlerThreads()));
    // Edits and sign-ins of other users. The edited messages are omitted.
    String history =
        """
      SET LOCAL session_replication_role = replica;
      INSERT INTO message_changes (room_id, seq, rev, edited_at) SELECT %s, n, n, now() FROM generate_series(1, %d) n;
      INSERT INTO audit_log (at, user_id, action, target, address) SELECT now(), n, 'signed_in', n, '192.0.2.1' FROM generate_series(1, %2$d) n;
      ANALYZE message_changes, audit_log
      """
            .formatted(room, ROWS);
    database.transact(
        "add history",
        connection -> {
          try (var statement = connection.createStatement()) {
            return statement.execute(history);
          }
        });
    database.takeReads();

    assertThat(admin.delete("/admin/users/" + leaver.id()).status()).isEqualTo(204);

    Map<String, Reads> reads = database.takeReads();
    System.out.println("DELETE /admin/users: " + reads);
    assertThat(reads).containsKeys("audit_log", "message_changes");
    assertThat(reads.values()).allMatch(table -> table.rows() < ROWS / 10);
  }
}
