package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.MigrationScripts;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.NodeNumber;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Migrates rooms that 0.5.0 wrote before, during and after the migration. Topics label them. */
class RoomMigrationsIT {
  private static final String SCHEMA_OF_0_5_0 = "164";
  private static final String BEFORE_TRIGGERS = "184";
  private static final String LATEST = "latest";
  private static final String ADMIN_API = "POST /admin/rooms";

  private static final String WITH_EQUAL_RIGHTS = "SELECT topic FROM rooms WHERE equal_rights";
  private static final String WITH_ROLES =
      "SELECT DISTINCT topic FROM rooms JOIN room_members USING (room_id) WHERE role <> 'member'";

  private final IdGenerator ids = new IdGenerator(NodeNumber.fixed(1), InstantSource.system());
  private final DbConfig config = TestPostgres.emptyDatabase();

  @AutoClose
  private final Connection connection =
      DriverManager.getConnection(config.url(), config.user(), config.password());

  RoomMigrationsIT() throws SQLException {}

  @BeforeEach
  void install() {
    migrateTo(SCHEMA_OF_0_5_0);
  }

  @Test
  void shouldRemoveTheOwnersOfGroupMessagesOnly() throws SQLException {
    restrict(create("plain", null, "POST /rooms"), "admins");
    restrict(create("backend events", null, "conversations.open"), "backend");
    insert(1, "of 0.3.0", null, "owner");
    restrict(claim(createWithEqualRights("claimed")), "admins");
    long imported = createWithEqualRights("imported and claimed");
    update(imported, "created_at = '2020-01-01'");
    rename(claim(imported), "Lunch");

    restrict(create("provisioned", null, ADMIN_API), "admins");
    update(insert(2, "managed", null, "owner"), "managed = true");
    update(insert(3, "data", null, "owner"), "data = '{}'");
    execute(
        "INSERT INTO external_ids (kind, external_id, id) VALUES ('room', 'order', %d)"
            .formatted(insert(4, "external ID", null, "owner")));
    link(insert(5, "linked", null, "owner"));
    link(claim(createWithEqualRights("claimed and linked")));
    rename(create("private channel", "Plans", "POST /rooms"), "Plans");
    rename(insert(ids.getAsLong(), "imported private channel", "Plans", "owner"), "Plans");
    rename(create("named by its owner", null, "POST /rooms"), null);
    rename(insert(6, "of 0.3.0, named by its owner", null, "owner"), null);

    execute("DELETE FROM audit_log WHERE target = '%d'".formatted(imported)); // by retention

    migrateTo(LATEST);

    assertThat(query(WITH_EQUAL_RIGHTS))
        .containsExactlyInAnyOrder(
            "plain", "backend events", "of 0.3.0", "claimed", "imported and claimed");
    assertThat(query(WITH_ROLES))
        .containsExactlyInAnyOrderElementsOf(
            query("SELECT topic FROM rooms WHERE equal_rights IS NULL"));
    assertThat(
            query(
                "SELECT concat_ws(' ', topic, admins_only, slow_mode_s, events_from) FROM rooms WHERE admins_only OR slow_mode_s > 0 OR events_from IS NOT NULL"))
        .containsExactlyInAnyOrder("backend events f 0 backend", "provisioned t 30 admins");
  }

  @Test
  void shouldGiveNoOwnerToAGroupMessageDuringARollingUpgrade() throws SQLException {
    migrateTo(BEFORE_TRIGGERS);
    create("created early", null, "POST /rooms");
    restrict(claim(createWithEqualRights("claimed early")), "admins");
    create("provisioned early", null, ADMIN_API);

    migrateTo(LATEST);
    create("created", null, "POST /rooms");
    claim(create("of a bot", null, "conversations.open"));
    claim(createWithEqualRights("claimed"));
    create("provisioned", null, ADMIN_API);
    create("private channel", "Plans", "POST /rooms");

    assertThat(query(WITH_EQUAL_RIGHTS))
        .containsExactlyInAnyOrder(
            "created early", "claimed early", "created", "of a bot", "claimed");
    assertThat(query(WITH_ROLES))
        .containsExactlyInAnyOrder("provisioned early", "provisioned", "private channel");
    assertThat(query("SELECT topic FROM rooms WHERE admins_only")).isEmpty();
  }

  @Test
  void shouldMarkTheChannelsThatBecamePrivate() throws SQLException {
    update(create("former channel", "News", "POST /rooms"), "events_from = 'admins'");
    update(
        create("channel", "General", "POST /rooms"),
        "room_type = 'channel', events_from = 'members'");
    create("private channel", "Plans", "POST /rooms");

    migrateTo(LATEST);

    assertThat(query("SELECT topic FROM rooms WHERE made_private_at IS NOT NULL"))
        .containsExactly("former channel");
  }

  private long create(String topic, @Nullable String name, String operation) throws SQLException {
    long room = insert(ids.getAsLong(), topic, name, "owner");
    audit(room, "room_created", operation, "{\"field\": \"room_type\", \"after\": \"group\"}");
    return room;
  }

  /** Its creation is not audited. */
  private long createWithEqualRights(String topic) throws SQLException {
    long room = insert(ids.getAsLong(), topic, null, "member");
    update(room, "equal_rights = true");
    return room;
  }

  private long insert(long room, String topic, @Nullable String name, String firstRole)
      throws SQLException {
    execute(
        """
        INSERT INTO rooms (room_id, room_type, name, topic, created_at) VALUES (%1$d, 'group', %2$s, '%3$s', now());
        INSERT INTO room_members (room_id, user_id, role, joined_at) VALUES (%1$d, 7, '%4$s', now()), (%1$d, 8, 'member', now())
        """
            .formatted(room, name == null ? "NULL" : "'" + name + "'", topic, firstRole));
    return room;
  }

  private long claim(long room) throws SQLException {
    execute("UPDATE room_members SET role = 'owner' WHERE user_id = 7 AND room_id = " + room);
    rename(room, null);
    return room;
  }

  private void rename(long room, @Nullable String before) throws SQLException {
    update(room, "name = 'New'");
    audit(
        room,
        "room_changed",
        "PATCH /rooms/:room_id",
        "{\"field\": \"name\", \"after\": \"New\"%s}"
            .formatted(before == null ? "" : ", \"before\": \"" + before + "\""));
  }

  /** Appoints a room admin, and changes the settings that depend on roles. */
  private void restrict(long room, String eventsFrom) throws SQLException {
    update(room, "admins_only = true, slow_mode_s = 30, events_from = '" + eventsFrom + "'");
    execute("UPDATE room_members SET role = 'admin' WHERE user_id = 8 AND room_id = " + room);
  }

  private void link(long room) throws SQLException {
    execute(
        """
        INSERT INTO user_groups (group_id, handle, handle_key, name, source) VALUES (%1$d, 'g%1$d', 'g%1$d', 'Sales', 'local');
        INSERT INTO group_rooms (group_id, room_id) VALUES (%1$d, %1$d)
        """
            .formatted(room));
  }

  private void audit(long room, String action, String operation, String change)
      throws SQLException {
    execute(
        """
        INSERT INTO audit_log (at, action, target, address, operation, room_ids, changes)
        VALUES (now(), '%2$s', '%1$d', '', '%3$s', '{%1$d}', '[%4$s]')
        """
            .formatted(room, action, operation, change));
  }

  private void update(long room, String assignments) throws SQLException {
    execute("UPDATE rooms SET " + assignments + " WHERE room_id = " + room);
  }

  private void migrateTo(String version) {
    MigrationScripts.flyway(config.url(), config.user(), config.password())
        .target(version)
        .load()
        .migrate();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private List<String> query(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
