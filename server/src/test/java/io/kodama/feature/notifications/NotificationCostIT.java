package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.balance.RoomShare;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Counts the database work of the planner in a team whose users all have a push device. */
class NotificationCostIT {

  private static final int MEMBERS = 67;
  private static final int ACTIVE_ROOMS = 25;
  private static final int USERS = UndeliveredMembers.PAGE_SIZE + 100;
  private static final RoomId EVERYONE = new RoomId(100);
  private static final UserId AUTHOR = new UserId(1);

  private static final String TEAM =
      """
      SET LOCAL statement_timeout = 0;
      INSERT INTO users (user_id, username, username_key, display_name, display_key, created_at)
      SELECT id, id, id, id, id, now() FROM generate_series(1, :users) id;
      INSERT INTO push_devices (user_id, device_id, kind, address, language, created_at)
      SELECT user_id, 'phone', 'fcm', user_id, 'en', now() FROM users;
      INSERT INTO rooms (room_id, room_type, name, created_at) SELECT id, 'group', id, now() FROM generate_series(1, 4000) id;
      INSERT INTO room_members (room_id, user_id, role, joined_at)
      SELECT room_id, generate_series(1, CASE WHEN room_id = 100 THEN :users WHEN room_id < 30 THEN :members ELSE 2 END), 'member', 'epoch'
      FROM rooms;
      ANALYZE users, push_devices, rooms, room_members, followers""";

  private static final CountingDatabase DATABASE = new CountingDatabase();
  private static NotifierFixture fixture;
  private static NotificationPlanner planner;

  /** Records the rows that each statement reads from tables and indexes. */
  private static final class CountingDatabase extends ChatDatabase {
    private static final Sql COUNT =
        Sql.parse(
            "SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class WHERE relnamespace = 'public'::regnamespace");

    final Map<String, Long> rows = new HashMap<>();
    int statements;

    CountingDatabase() {
      super(TestPostgres.databaseWithSchema());
    }

    @Override
    public <T> T autocommit(String operation, Work<T> statement) {
      statements++;
      return transact(
          operation,
          connection -> {
            long before = COUNT.on(connection).single(row -> row.getLong(1));
            T result = statement.run(connection);
            rows.merge(
                operation, COUNT.on(connection).single(row -> row.getLong(1)) - before, Long::sum);
            return result;
          });
    }
  }

  @BeforeAll
  static void createTeam() throws InterruptedException {
    DATABASE.write(Sql.parse(TEAM)).set("users", USERS).set("members", MEMBERS).update();
    fixture = NotifierFixture.manual(DATABASE);
    planner = fixture.decider();
    planner.plan(TestJobs.unguarded());
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static long plan() throws InterruptedException {
    return plan(planner);
  }

  /** Runs the planner, and returns the rows that it read. */
  private static long plan(NotificationPlanner planner) throws InterruptedException {
    DATABASE.rows.clear();
    DATABASE.statements = 0;
    planner.plan(TestJobs.unguarded());

    return DATABASE.rows.values().stream().mapToLong(Long::longValue).sum();
  }

  private static void sendAndDeliver(RoomId room, int receivers) {
    fixture.send(room, AUTHOR, "hello");
    for (int user = 2; user <= receivers; user++) {
      fixture.receipts.delivered(room, new UserId(user), 1);
    }
  }

  @Test
  void shouldLoadNoDevicesOfMembersWhoReceivedTheMessage() throws InterruptedException {
    for (int room = 1; room <= ACTIVE_ROOMS; room++) {
      sendAndDeliver(new RoomId(room), MEMBERS);
    }

    assertThat(plan()).isBetween(1L * ACTIVE_ROOMS * MEMBERS, 2L * ACTIVE_ROOMS * MEMBERS);
    assertThat(DATABASE.statements).isLessThanOrEqualTo(8);
    assertThat(planner.plan(TestJobs.unguarded())).as("needs another run").isFalse();
    assertThat(plan()).isZero();
  }

  @Test
  void shouldLoadNoDevicesOfConnectedMembersWithinTheGracePeriod() throws InterruptedException {
    RoomId room = new RoomId(ACTIVE_ROOMS + 1);
    List<UserId> members = LongStream.rangeClosed(1, MEMBERS).mapToObj(UserId::new).toList();
    fixture.connect(members);
    NotificationPlanner waiting = fixture.decider(Duration.ofHours(1));
    waiting.plan(TestJobs.unguarded());
    fixture.send(room, AUTHOR, "hello");

    long rows = plan(waiting);
    boolean isUndecided = waiting.plan(TestJobs.unguarded());
    members.forEach(user -> fixture.receipts.delivered(room, user, 1));
    plan();

    assertThat(rows).isBetween(1L * MEMBERS, 2L * MEMBERS);
    assertThat(isUndecided).isTrue();
  }

  @Test
  void shouldReadLargeRoomOnceForMessageAndNotForReaction() throws InterruptedException {
    sendAndDeliver(EVERYONE, USERS - 1);

    assertThat(plan()).isLessThan(USERS + 300);
    assertThat(
            DATABASE.query(Sql.parse("SELECT user_id FROM push_notices")).all(row -> row.getInt(1)))
        .containsExactly(USERS);

    fixture.change(EVERYONE, 1, AUTHOR, new Change.React("ok", true));
    assertThat(plan()).isLessThan(100);
  }

  @Test
  void shouldDivideTheRoomsAmongProcessesAndTakeOverThoseOfAStoppedOne()
      throws InterruptedException {
    AtomicInteger processes = new AtomicInteger(4);
    List<NotificationPlanner> planners = new ArrayList<>();
    for (int i = 0; i < processes.get(); i++) {
      int index = i;
      planners.add(fixture.decider(() -> new RoomShare(index, processes.get())));
      planners.getLast().plan(TestJobs.unguarded());
    }
    List<RoomId> rooms = LongStream.range(1_000, 1_400).mapToObj(RoomId::new).toList();
    fixture.messages.append(
        rooms.stream()
            .map(room -> new DraftBuilder(room, AUTHOR, "hello", fixture.now()).build())
            .toList());
    rooms.forEach(room -> fixture.receipts.delivered(room, new UserId(2), 1));

    List<Long> rows = new ArrayList<>();
    for (NotificationPlanner running : planners.subList(0, 3)) {
      rows.add(plan(running));
    }
    assertThat(countUnplanned()).isBetween(80L, 120L);
    long stoppedShare =
        rows.getFirst()
            * countUnplanned()
            / rooms.stream().filter(new RoomShare(0, 4)::includes).count();
    assertThat(Collections.max(rows))
        .isLessThan((rows.stream().mapToLong(Long::longValue).sum() + stoppedShare) * 3 / 10);

    processes.set(3);
    for (NotificationPlanner running : planners.subList(0, 3)) {
      running.plan(TestJobs.unguarded());
    }
    assertThat(countUnplanned()).isZero();
    planner.plan(TestJobs.unguarded());
    planner.plan(TestJobs.unguarded());
  }

  private static long countUnplanned() {
    return DATABASE
        .query(
            Sql.parse(
                "SELECT count(*) FROM followers JOIN rooms USING (room_id) WHERE seq < last_seq"))
        .single(row -> row.getLong(1));
  }

  @Test
  void shouldStartFromTheDevicesIfFewMembersOfALargeRoomHaveOne() throws InterruptedException {
    CountingDatabase database = new CountingDatabase();
    database
        .write(
            Sql.parse(
                TEAM.replace("now() FROM users;", "now() FROM users WHERE user_id % 800 = 2;")))
        .set("users", USERS)
        .set("members", MEMBERS)
        .update();
    try (NotifierFixture few = NotifierFixture.manual(database)) {
      NotificationPlanner planning = few.decider();
      planning.plan(TestJobs.unguarded());
      few.send(EVERYONE, AUTHOR, "hello");
      database.rows.clear();

      planning.plan(TestJobs.unguarded());

      assertThat(database.rows.get("PendingNotificationStore.list_unread_members")).isLessThan(300);
      assertThat(
              database
                  .query(Sql.parse("SELECT user_id FROM push_notices"))
                  .all(row -> row.getInt(1)))
          .containsExactlyInAnyOrder(2, 802, 1602, 2402, 3202, 4002);
    }
  }
}
