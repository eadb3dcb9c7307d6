package io.kodama.feature.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.presence.Presence;
import io.kodama.core.store.Range;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.usage.UsageStore.Day;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.model.DeviceId;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the daily usage statistics. */
class UsageIT {

  private final ApiFixture api = ApiFixture.shared();
  private final Instant now = ApiFixture.now().truncatedTo(ChronoUnit.SECONDS);

  private Instant daysAgo(int days) {
    return now.minus(Duration.ofDays(days));
  }

  private void send(StoreFixture stores, RoomId room, UserId author, int daysAgo, int count) {
    stores.messages.append(
        Stream.generate(
                () ->
                    new DraftBuilder(room, author, "hello", daysAgo(daysAgo))
                        .clientId(UUID.randomUUID())
                        .build())
            .limit(count)
            .toList());
  }

  @Test
  void shouldCountEverythingOnceOnItsOwnDayAfterDowntime() {
    try (StoreFixture stores = new StoreFixture()) {
      UsageStore store = new UsageStore(stores.database);
      UsageRecorder recorder = new UsageRecorder(store, api.presence, InstantSource.fixed(now));
      UserId ann = stores.user();
      UserId bob = stores.user();
      RoomId room = stores.group(List.of(ann, bob));
      store.sampleStorage(7, daysAgo(2));
      send(stores, room, ann, 3, 1_001);
      send(stores, room, bob, 3, 1);
      send(stores, room, ann, 0, 2);
      send(stores, stores.group(List.of(ann)), ann, 0, 1);
      stores
          .database
          .write(
              Sql.parse(
                  """
    WITH session AS (INSERT INTO refresh_families (family_id, user_id, device_id, created_at) VALUES (1, :user_id, 'phone', :signed_in))
    INSERT INTO refresh_tokens VALUES ('hash', 1, now(), :refreshed)"""))
          .set("user_id", bob)
          .set("signed_in", daysAgo(3))
          .set("refreshed", daysAgo(2))
          .update();
      List<Range> ofOtherNode = store.listUncounted(10);

      assertThat(recorder.update(1_000)).isFalse();
      store.addMessages(ofOtherNode, stores.database.messages().countByAuthorAndDay(ofOtherNode));
      assertThat(recorder.update(1_000)).isTrue();
      assertThat(recorder.update(1_000)).isTrue();

      List<Day> days = store.listDays(4, now);
      assertThat(days).extracting(Day::messages).containsExactly(1_002L, 0L, 0L, 3L);
      assertThat(days).extracting(Day::activeUsers).containsExactly(2L, 1L, 0L, 1L);
      assertThat(days).extracting(Day::fileBytes).containsExactly(null, 7L, 7L, 0L);
      assertThat(store.countActiveUsers(2, now)).isEqualTo(1);
      assertThat(store.countActiveUsers(3, now)).isEqualTo(2);
      assertThat(store.listActiveDays(bob)).containsExactly(days.get(0).date(), days.get(1).date());

      stores.database.write(Sql.parse("DELETE FROM refresh_families")).update();
      UsageStore.EXPIRE.forEach(sql -> assertThat(stores.database.write(sql).update()).isZero());
      assertThat(new UserAdminStore(stores.database).find(List.of(ann, bob)))
          .extracting(UserAdminStore.UserDetails::lastUsedAt)
          .containsExactly(null, daysAgo(2));
    }
  }

  @Test
  void shouldCountConnectedUsersAndAuthorsButNotBots() {
    ApiUser reader = api.createUser();
    ApiUser author = api.createUser();
    ApiUser bot = api.createBot("read", "write");
    RoomId room = api.createGroup(author, bot);
    ApiFixture.sendMessages(author, room, 1);
    ApiFixture.sendMessages(bot, room, 1);
    var session = new Presence.Session(reader.userId(), new DeviceId("phone"), "gateway", 1);
    api.presence.connect(session).toCompletableFuture().join();
    api.presence.disconnect(session);

    assertThat(api.admin().get("/admin/usage?days=366").json().get("days")).hasSize(366);

    UsageStore store = new UsageStore(api.database);
    assertThat(store.listActiveDays(reader.userId())).hasSize(1);
    assertThat(store.listActiveDays(author.userId())).hasSize(1);
    assertThat(store.listActiveDays(bot.userId())).isEmpty();
    assertThat(author.get("/users/me/archive").body()).contains("usage.json");
    assertThat(api.admin().get("/admin/usage?days=367").status()).isEqualTo(422);
  }
}
