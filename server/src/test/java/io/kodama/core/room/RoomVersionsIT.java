package io.kodama.core.room;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The triggers that maintain {@code state_rev}, and the version audit of the test databases. */
class RoomVersionsIT {

  private static final StoreFixture STORE = new StoreFixture(TestPostgres.withoutRemote());

  private static final String MEMBER = " WHERE room_id = $room AND user_id = $member";

  /** A change that only this trigger reports. */
  record Case(String trigger, String table, String change) {}

  private final UserId member = STORE.user();
  private final UserId outsider = STORE.user();
  private final RoomId room = STORE.group(List.of(STORE.user(), member));

  static List<Case> cases() {
    return List.of(
        new Case(
            "members_added",
            "room_members",
            "INSERT INTO room_members (room_id, user_id, role, joined_at) VALUES ($room, $outsider, 'member', now())"),
        new Case("members_deleted", "room_members", "DELETE FROM room_members" + MEMBER),
        new Case(
            "member_changed", "room_members", "UPDATE room_members SET role = 'admin'" + MEMBER),
        new Case(
            "member_changed", "room_members", "UPDATE room_members SET left_at = now()" + MEMBER),
        new Case(
            "member_changed", "room_members", "UPDATE room_members SET joined_at = now()" + MEMBER),
        new Case(
            "member_changed", "room_members", "UPDATE room_members SET via_group = true" + MEMBER),
        new Case(
            "events_added",
            "room_events",
            "INSERT INTO room_events VALUES ($room, 9, 0, 'renamed', $member, NULL, 'new', now())"),
        new Case("user_banned", "room_bans", "INSERT INTO room_bans VALUES ($room, $outsider)"),
        new Case(
            "groups_synced",
            "group_sync_queue",
            """
            INSERT INTO group_sync_queue (room_id, user_id, revoked) VALUES ($room, $member, false);
            DELETE FROM group_sync_queue"""),
        new Case(
            "group_renamed",
            "user_groups",
            """
            INSERT INTO user_groups VALUES (1, 'old', 'old', 'Old', 'local');
            INSERT INTO group_rooms VALUES (1, $room);
            UPDATE user_groups SET handle = 'new'"""),
        new Case(
            "identity_mapped",
            "identities",
            """
            INSERT INTO identities VALUES (1, 'issuer', 'subject', $member, 'sso', 'Ann', now());
            UPDATE identities SET room_ids = ARRAY[$room]"""),
        new Case(
            "guest_changed", "users", "UPDATE users SET is_guest = true WHERE user_id = $member"));
  }

  @AfterAll
  static void close() {
    STORE.close();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void shouldChangeStateRevOnlyWithTrigger(Case tested) {
    String drop =
        "DROP TRIGGER version_audit ON room_members; DROP TRIGGER state_rev_%s ON %s;"
            .formatted(tested.trigger(), tested.table());

    assertThat(changesStateRev(tested.change())).isTrue();
    assertThat(changesStateRev(drop + tested.change())).isFalse();
  }

  @Test
  void shouldHaveCaseForEveryTrigger() {
    Sql triggers = Sql.parse("SELECT tgname FROM pg_trigger WHERE tgname LIKE 'state_rev%'");

    assertThat(STORE.database.query(triggers).all(row -> row.getString(1)))
        .hasSameElementsAs(cases().stream().map(one -> "state_rev_" + one.trigger()).toList());
  }

  @Test
  void shouldKeepStateRevForMessagesAndPrivateState() {
    long before = stateRevAfter("");
    STORE.send(room, member, "hello");

    assertThat(stateRevAfter("UPDATE room_members SET read_seq = 1, notify = 'none'" + MEMBER))
        .isEqualTo(before);
  }

  @Test
  void shouldWriteRoomOncePerTransaction() {
    String updates = "pg_stat_get_xact_tuples_updated('rooms'::regclass)";
    String bulkChange =
        """
        CREATE TEMPORARY TABLE baseline AS SELECT %s AS updates;
        INSERT INTO room_members (room_id, user_id, role, joined_at) SELECT $room, -i, 'member', now() FROM generate_series(1, 500) i;
        UPDATE room_members SET via_group = true WHERE room_id = $room"""
            .formatted(updates);

    assertThat(queryAfter(bulkChange, "SELECT " + updates + " - updates FROM baseline"))
        .isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE messages SET content = 'new' WHERE room_id = $room",
        "DELETE FROM messages WHERE room_id = $room",
        "INSERT INTO message_changes (room_id, seq, rev, deleted) VALUES ($room, 1, 1, true)",
        "INSERT INTO reactions VALUES ($room, 1, $member, 'ok', 1, true)"
      })
  void shouldRejectMessageChangeWithoutNewRev(String change) {
    STORE.send(room, member, "hello");

    assertThatThrownBy(() -> stateRevAfter(change)).hasMessageContaining("Version audit");
    assertThatThrownBy(() -> stateRevAfter(change + "; UPDATE rooms SET last_seq = 2"))
        .hasMessageContaining("Version audit");
    assertThat(changesStateRev(change + "; UPDATE rooms SET last_rev = 1")).isFalse();
  }

  @Test
  void shouldRejectMemberChangeWithoutNewStateRev() {
    String change =
        "DROP TRIGGER state_rev_members_deleted ON room_members; DELETE FROM room_members" + MEMBER;

    assertThatThrownBy(() -> stateRevAfter(change)).hasMessageContaining("Version audit");
  }

  private boolean changesStateRev(String change) {
    return stateRevAfter("") != stateRevAfter(change);
  }

  private long stateRevAfter(String change) {
    return queryAfter(change, "SELECT state_rev FROM rooms WHERE room_id = " + room);
  }

  /** Runs a change with its deferred triggers, then a query, and rolls back. */
  private long queryAfter(String change, String query) {
    String sql =
        change
            .replace("$room", room.toString())
            .replace("$member", member.toString())
            .replace("$outsider", outsider.toString());
    return STORE.database.transact(
        "try a change",
        connection -> {
          Sql.parse(sql + "; SET CONSTRAINTS ALL IMMEDIATE").on(connection).run();
          long result = Sql.parse(query).on(connection).single(row -> row.getLong(1));
          connection.rollback();
          return result;
        });
  }
}
