package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.Marketplace;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.room.RoomSettingsChange;
import io.kodama.model.RoomId;
import io.kodama.platform.version.Release;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the notification of a room's data, and the precondition on it. */
class RoomDataIT {
  private static final Map<String, Object> WAITING = Map.of("state", "waiting");

  private final ApiFixture api = ApiFixture.shared();
  private final Marketplace shop = new Marketplace(api);
  private final ApiUser owner = api.createUser();
  private final ApiUser agent = api.createUser();
  private final RoomId room = api.createGroup(owner, agent);

  private TestResponse patch(Object body) {
    return shop.call("PATCH", "/admin/rooms/" + room, body);
  }

  private List<String> publishedData(RoomId id) {
    return api.deliveries.changesOf(id).stream()
        .map(change -> change instanceof RoomChange.Updated(_, var data) ? data : null)
        .filter(Objects::nonNull)
        .toList();
  }

  @Test
  void shouldPublishEachChangeOfData() {
    patch(Map.of("data", WAITING));
    patch(Map.of("data", WAITING));
    patch(Map.of("data", Map.of(), "archived", true));

    assertThat(publishedData(room)).containsExactly("{\"state\":\"waiting\"}", "{}");
  }

  @Test
  void shouldPublishTheDataOfARepeatedCreation() {
    String ticket = api.newUsername();
    RoomId managed = shop.createRoom(ticket, agent);

    shop.postRoom(
        Map.of("external_id", ticket, "member_ids", List.of(agent.id()), "data", WAITING));

    assertThat(publishedData(managed)).containsExactly("{\"state\":\"waiting\"}");
  }

  @Test
  void shouldLetOneOfTwoConcurrentRequestsTakeTheRoom() {
    patch(Map.of("data", WAITING));
    List<Future<TestResponse>> replies;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      replies =
          api.database.transact(
              "hold the room's lock until all requests wait for it",
              connection -> {
                new RoomSettingsChange(api.database, room).lockData(connection);
                var started =
                    IntStream.range(0, 2).mapToObj(i -> threads.submit(() -> take(i))).toList();
                await().until(() -> countWaiting(connection) == started.size());
                return started;
              });
    }

    assertThat(replies)
        .map(Future::resultNow)
        .map(TestResponse::status)
        .containsExactlyInAnyOrder(200, 409);
    int winner = replies.getFirst().resultNow().status() == 200 ? 0 : 1;
    assertThat(replies.get(1 - winner).resultNow().text("reason")).isEqualTo("data_changed");
    assertThat(shop.call("GET", "/admin/rooms/" + room, null).json().at("/data/agent").asInt(-1))
        .isEqualTo(winner);
  }

  private TestResponse take(int agent) {
    return patch(Map.of("expected_data", WAITING, "data", Map.of("agent", agent)));
  }

  private static int countWaiting(Connection connection) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute("SELECT pg_stat_clear_snapshot()");
      ResultSet row =
          statement.executeQuery(
              "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'");
      row.next();
      return row.getInt(1);
    }
  }

  @Test
  void shouldChangeNothingIfThePreconditionOrAnyChangeFails() {
    patch(Map.of("data", WAITING));
    String before = shop.call("GET", "/admin/rooms/" + room, null).body();

    TestResponse stale =
        patch(
            Map.of(
                "expected_data",
                Map.of(),
                "data",
                Map.of(),
                "archived",
                true,
                "owner_id",
                agent.id()));
    TestResponse stranger =
        patch(
            Map.of("expected_data", WAITING, "data", Map.of(), "owner_id", api.createUser().id()));

    assertThat(stale.status()).isEqualTo(409);
    assertThat(stranger.status()).isEqualTo(422);
    assertThat(shop.call("GET", "/admin/rooms/" + room, null).body()).isEqualTo(before);
  }

  @Test
  void shouldCompareTheWholeObjectByValue() {
    assertThat(patch("{\"expected_data\":{},\"data\":{\"a\":1.0,\"b\":[2]}}").status())
        .isEqualTo(200);

    assertThat(patch("{\"expected_data\":{\"a\":1}}").status()).isEqualTo(409);
    assertThat(patch("{\"expected_data\":{\"b\":[2],\"a\":1}}").status()).isEqualTo(200);
    assertThat(patch("{\"expected_data\":[]}").text("detail")).startsWith("expected_data must be");
  }

  @Test
  void shouldRejectThePreconditionDuringARollingUpgrade() {
    api.database.versions().setOldest(Release.PREVIOUS);
    try {
      assertThat(take(1).text("reason")).isEqualTo("upgrading");
    } finally {
      api.database.versions().setOldest(Release.CURRENT);
    }
  }
}
