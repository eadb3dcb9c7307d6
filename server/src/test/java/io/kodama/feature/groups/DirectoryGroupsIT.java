package io.kodama.feature.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.Usernames;
import io.kodama.feature.groups.DirectoryGroups.Changes;
import io.kodama.feature.groups.DirectoryGroups.Entry;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests directory groups and the room sync with only a database. */
class DirectoryGroupsIT {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final ChatDatabase database = TestPostgres.migrated();
  private final AtomicLong ids = new AtomicLong();
  private final GroupStore store = new GroupStore(database);
  private final PostgresRoomStore rooms = new PostgresRoomStore(database);
  private final DirectoryGroups directory =
      new DirectoryGroups(store, GroupSource.LDAP, ids::incrementAndGet, InstantSource.fixed(NOW));

  @AfterEach
  void close() {
    database.close();
  }

  private List<UserId> createUsers(List<String> logins) {
    return database.transact(
        "create users",
        connection -> {
          List<NewUser> users =
              Usernames.allocate(connection, logins).stream()
                  .map(
                      name -> new NewUser(new UserId(ids.incrementAndGet()), name, name, null, NOW))
                  .toList();
          UserStore.insertAll(connection, users);
          return users.stream().map(NewUser::userId).toList();
        });
  }

  private RoomId linkRoom(String handle, UserId owner) {
    RoomId room = new RoomId(ids.incrementAndGet());
    rooms.create(new NewRoom(room, RoomType.GROUP, handle, owner, List.of(), NOW));
    long group = store.findByHandle(handle).orElseThrow().id();
    store.change(
        Actor.OPERATOR,
        NOW,
        writer -> writer.replaceRooms(writer.lock(group).orElseThrow(), List.of(room)));
    return room;
  }

  private void drain() {
    RoomSyncStore sync = new RoomSyncStore(database);
    for (var room = sync.nextRoom(0); room.isPresent(); room = sync.nextRoom(0)) {
      sync.applyBatch(room.get(), NOW);
    }
  }

  @Test
  void shouldMirrorGroupsAndWriteOnlyChanges() {
    List<UserId> users = createUsers(List.of("sales@example.com", "Sales"));
    List<Entry> first =
        List.of(
            new Entry("a", "Sales", Set.copyOf(users)),
            new Entry("b", "営業 (東京)", Set.of()),
            new Entry("c", "All", Set.of()),
            new Entry("d", "🎉", Set.of()));
    assertThat(directory.replaceAll(first, true, Actor.OPERATOR).created()).hasSize(4);
    assertThat(directory.list()).isEmpty();
    directory.replaceAll(first, false, Actor.OPERATOR);
    assertThat(store.search("", null, 9).items())
        .extracting(Group::handle)
        .containsExactly("group", "all-2", "営業-東京", "sales-3");

    AtomicLong transactions = new AtomicLong();
    new DirectoryGroups(
            new GroupStore(database, transactions::incrementAndGet),
            GroupSource.LDAP,
            ids::incrementAndGet,
            directory.clock())
        .replaceAll(first, false, Actor.OPERATOR);
    assertThat(transactions).hasValue(0);

    List<Entry> second = List.of(new Entry("a", "Revenue", Set.of(users.getFirst())), first.get(1));
    assertThat(directory.replaceAll(second, false, Actor.OPERATOR))
        .isEqualTo(new Changes(List.of(), List.of("Revenue"), List.of("All", "🎉")));
    assertThat(directory.list()).isEqualTo(second);
    assertThat(store.findByHandle("sales-3")).isPresent();
  }

  @Test
  void shouldApplyQueuedBatchesConcurrently() {
    List<UserId> users = createUsers(Collections.nCopies(2 * RoomSyncStore.BATCH_SIZE + 9, "kim"));
    directory.replaceAll(
        List.of(new Entry("a", "staff", Set.copyOf(users))), false, Actor.OPERATOR);
    RoomId room = linkRoom("staff", users.getFirst());
    CompletableFuture<Void> other = CompletableFuture.runAsync(this::drain);
    drain();
    other.join();
    assertThat(rooms.find(room).orElseThrow().membersCount()).isEqualTo(users.size());
    directory.replaceAll(List.of(), false, Actor.OPERATOR);
    drain();
    assertThat(rooms.find(room).orElseThrow().membersCount()).isEqualTo(1);
  }

  @Test
  @Tag("long")
  void shouldSyncTwentyThousandUsersInSeconds() {
    List<UserId> users = new ArrayList<>();
    assertFast(
        "users",
        20,
        () -> {
          for (int from = 0; from < 20_000; from += 1_000) {
            users.addAll(
                createUsers(IntStream.range(from, from + 1_000).mapToObj(i -> "u" + i).toList()));
          }
        });
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      entries.add(new Entry("g" + i, "g" + i, Set.copyOf(users.subList(i * 39, i * 39 + 120))));
    }
    entries.add(new Entry("staff", "staff", Set.copyOf(users)));
    assertFast("first sync", 20, () -> directory.replaceAll(entries, false, Actor.OPERATOR));
    assertFast("unchanged", 2, () -> directory.replaceAll(entries, false, Actor.OPERATOR));
    assertFast(
        "join",
        5,
        () -> {
          linkRoom("staff", users.getFirst());
          drain();
        });
    entries.set(500, new Entry("staff", "staff", Set.of()));
    assertFast(
        "leave",
        5,
        () -> {
          directory.replaceAll(entries, false, Actor.OPERATOR);
          drain();
        });
  }

  private static void assertFast(String step, int seconds, Runnable work) {
    long start = System.nanoTime();
    work.run();
    Duration took = Duration.ofNanos(System.nanoTime() - start);
    System.out.println(step + ": " + took.toMillis() + " ms");
    assertThat(took).as(step).isLessThan(Duration.ofSeconds(seconds));
  }
}
