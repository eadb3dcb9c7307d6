package io.kodama.core.store.postgres;

import io.kodama.core.room.DeviceCursorStore;
import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.room.RoomListReader;
import io.kodama.core.store.Actor;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.ChangeStoreContractTest;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.signin.RegistrationGrant;
import io.kodama.feature.signin.RegistrationStore;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/** The stores on a dedicated database, with helpers to populate it. Thread-safe. */
public final class StoreFixture implements ChangeStoreContractTest.Stores, AutoCloseable {

  public static final Instant NOW = Instant.parse("2026-05-01T12:00:00.123Z");

  public final ChatDatabase database;
  public final AtomicLong ids = new AtomicLong(1_000);
  public final UserStore users;
  public final PostgresRoomStore rooms;
  public final RoomListReader roomList;
  public final PostgresMessageStore messages;
  public final PostgresMessageChangeStore changes;
  public final TokenStore tokens;
  public final DeviceCursorStore cursors;
  public final DeviceStore devices;
  final PendingNotificationStore notices;
  final FileStore files;

  public StoreFixture() {
    this(TestPostgres.migrated());
  }

  /**
   * @param database a migrated database, which is closed with this fixture
   */
  public StoreFixture(ChatDatabase database) {
    this.database = database;
    users = new UserStore(database);
    rooms = new PostgresRoomStore(database);
    roomList = new RoomListReader(database);
    messages = new PostgresMessageStore(database, ids::incrementAndGet);
    changes = new PostgresMessageChangeStore(database);
    tokens = new TokenStore(database);
    cursors = new DeviceCursorStore(database);
    devices = new DeviceStore(database);
    notices = new PendingNotificationStore(database);
    files = new FileStore(database);
  }

  /**
   * Creates a fixture with an external message store. Every eligible message moves there before
   * each call of a contract test.
   */
  public static StoreFixture withRemote(RemoteMessageStore remote) {
    StoreFixture store = new StoreFixture(TestPostgres.withLongTransactions());
    store.database.useRemoteStore(remote, true, Duration.ZERO);
    return store;
  }

  @Override
  public UserStore users() {
    return users;
  }

  @Override
  public PostgresRoomStore rooms() {
    moveDueMessages();
    return rooms;
  }

  @Override
  public RoomListReader roomList() {
    moveDueMessages();
    return roomList;
  }

  @Override
  public PostgresMessageStore messages() {
    moveDueMessages();
    return messages;
  }

  @Override
  public PostgresMessageChangeStore changes() {
    moveDueMessages();
    return changes;
  }

  @Override
  public FileStore files() {
    moveDueMessages();
    return files;
  }

  @Override
  public long newId() {
    return ids.incrementAndGet();
  }

  private void moveDueMessages() {
    RemoteTier remote = database.remote();
    if (remote != null) {
      new RemoteMessageOffloader(remote).offloadBatch();
    }
  }

  /** Runs this step of the sweeper without waiting for it. */
  public static void deleteFinishedForwards(ChatDatabase database) {
    database.write(Sql.of(DatabaseSweeper.class, "delete_finished_forwards")).update();
  }

  /** Simulates elapsed time for pending moves and erasures. */
  void elapse(Duration time) {
    for (String table : List.of("remote_departures", "remote_erasures")) {
      database
          .write(
              Sql.parse(
                  "UPDATE %s SET since = since - interval '%d seconds'"
                      .formatted(table, time.toSeconds())))
          .update();
    }
  }

  /** Sets how long the current transaction may be idle. Zero disables the timeout. */
  public static void setIdleTimeout(Connection connection, Duration timeout) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET LOCAL idle_in_transaction_session_timeout = " + timeout.toMillis());
    }
  }

  /** Returns the single number that a query produces. */
  long count(String sql) {
    return database.query(Sql.parse(sql)).single(row -> row.getLong(1));
  }

  public List<UserId> users(int count) {
    List<NewUser> newUsers =
        LongStream.range(0, count)
            .mapToObj(i -> ids.incrementAndGet())
            .map(id -> new NewUser(new UserId(id), "user" + id, "User " + id, null, NOW))
            .toList();
    return users.createAll(newUsers).stream().map(user -> user.userId()).toList();
  }

  public UserId user() {
    return users(1).getFirst();
  }

  /** Creates a group owned by the first member. */
  public RoomId group(List<UserId> members) {
    RoomId room = new RoomId(ids.incrementAndGet());
    rooms.create(
        new NewRoom(room, RoomType.GROUP, "group " + room, members.getFirst(), members, NOW));
    return room;
  }

  public static Draft draft(RoomId room, UserId user, String content) {
    return draft(room, user, UUID.randomUUID(), content);
  }

  static Draft draft(RoomId room, UserId user, UUID clientId, String content) {
    return new DraftBuilder(room, user, content, NOW).clientId(clientId).build();
  }

  public Message send(RoomId room, UserId user, String content) {
    return stored(messages.append(List.of(draft(room, user, content))).getFirst());
  }

  public static Message stored(AppendOutcome outcome) {
    return switch (outcome) {
      case AppendOutcome.Stored(Message message, _, _) -> message;
      case AppendOutcome.Duplicate duplicate -> throw new AssertionError(duplicate);
      case AppendOutcome.NotMember rejected -> throw new AssertionError(rejected);
    };
  }

  @Override
  public void close() {
    database.close();
  }

  /** Registers a user through open registration. Empty if the username is taken. */
  public Optional<UserStore.User> register(NewUser user) {
    Actor actor = new Actor(user.userId(), null, "");
    return new RegistrationStore(database).create(user, new RegistrationGrant.Open(), actor)
            instanceof RegistrationGrant.Outcome.Created(UserStore.User created, _)
        ? Optional.of(created)
        : Optional.empty();
  }
}
