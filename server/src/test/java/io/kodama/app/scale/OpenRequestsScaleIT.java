package io.kodama.app.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.scale.CountingDatabase.Reads;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link ListScaleIT} grows the organization. This test grows one user's rooms and history. */
@Tag("system")
class OpenRequestsScaleIT {

  /**
   * Each room has ten finished requests. Their messages are omitted, because no list reads them.
   */
  private static final String ADD_ROOMS =
      """
      WITH added AS (
        INSERT INTO rooms (room_id, room_type, name, name_key, members_count, created_at)
        SELECT id, 'group', id, id, 1, now() FROM generate_series(:first::bigint, :last::bigint) id RETURNING room_id
      ), joined AS (
        INSERT INTO room_members (room_id, user_id, role, joined_at) SELECT room_id, :user_id, 'owner', now() FROM added)
      INSERT INTO request_entries (room_id, seq, assignee_id, user_id, state, since)
      SELECT room_id, seq, 0, :user_id, 'finished', now() FROM added, generate_series(1, 10) seq
      """;

  private final CountingDatabase database = new CountingDatabase();
  private final ApiFixture api = new ApiFixture(database);
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();

  @Test
  void shouldReadAtMostTwiceTheBuffersWithTenTimesTheRoomsAndFinishedRequests() {
    for (int i = 0; i < 3; i++) {
      RoomId room = api.createGroup(ann, ben);
      send(ann, room, "request", Map.of("kind", "task", "assignee_ids", List.of(ben.id())));
      send(ben, room, "request", Map.of("kind", "approval", "assignee_ids", List.of(ann.id())));
      send(ben, room, "confirm", true);
    }
    ApiUser counted =
        ann.withClient(
            api.serveWith(options -> options.handlerThreads = CountingDatabase.handlerThreads()));

    long small = buffersWithRooms(counted, 1, 100);
    long large = buffersWithRooms(counted, 101, 1_000);

    System.out.printf("GET /requests: %d to %d buffers%n", small, large);
    assertThat(large).isPositive().isLessThanOrEqualTo(2 * small);
  }

  private static void send(ApiUser author, RoomId room, String field, Object value) {
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage("x"));
    body.put(field, value);
    assertThat(author.post("/rooms/" + room + "/messages", body).status()).isEqualTo(202);
  }

  private long buffersWithRooms(ApiUser user, long first, long last) {
    database
        .write(Sql.parse(ADD_ROOMS))
        .set("first", first)
        .set("last", last)
        .set("user_id", user.userId())
        .update();
    database.write(Sql.parse("ANALYZE rooms, room_members, request_entries")).update();
    database.takeReads();
    TestResponse lists = user.get("/requests");
    assertThat(lists.json().path("owed")).hasSize(6);
    assertThat(lists.json().path("awaited")).hasSize(3);
    return database.takeReads().values().stream().reduce(Reads.NONE, Reads::plus).buffers();
  }
}
