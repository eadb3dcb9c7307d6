package io.kodama.core.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.platform.db.UnstorableException;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RoomConstraintsIT {

  @AutoClose private final ChatDatabase database = TestPostgres.migrated();

  private long select(String sql) {
    return database.transact(
        "test",
        connection -> {
          try (Statement statement = connection.createStatement();
              ResultSet rows = statement.executeQuery(sql)) {
            rows.next();
            return rows.getLong(1);
          }
        });
  }

  @Test
  void shouldRejectInvalidRooms() {
    String insert = "INSERT INTO rooms (room_id, room_type, direct_low, direct_high, created_at)";
    assertThat(select(insert + " VALUES (1, 'direct', 5, 5, now()) RETURNING room_id")).isOne();

    for (String invalid :
        List.of(
            insert + " VALUES (2, 'forum', NULL, NULL, now())",
            "UPDATE rooms SET room_type = 'group'",
            "UPDATE rooms SET name = 'pair'",
            "UPDATE rooms SET direct_low = 6",
            "UPDATE rooms SET direct_high = NULL",
            "UPDATE rooms SET events_from = 'guests'")) {
      assertThatThrownBy(() -> select(invalid + " RETURNING room_id"), invalid)
          .isInstanceOf(UnstorableException.class);
    }
  }

  @Test
  void shouldKeepCheckConstraintsOffTheMessagePath() {
    String checks =
        """
        SELECT count(*) FROM pg_constraint
        WHERE contype = 'c' AND conrelid IN ('rooms'::regclass, 'messages'::regclass)
        """;

    assertThat(select(checks))
        .as("PostgreSQL parses these for each batch of messages. Extend check_room instead.")
        .isZero();
  }
}
