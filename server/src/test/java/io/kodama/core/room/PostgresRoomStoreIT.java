package io.kodama.core.room;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static io.kodama.core.store.postgres.StoreFixture.draft;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.AdvancedMarker;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.core.store.RoomStore.LiveEventAccess;
import io.kodama.core.store.RoomStore.Member;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.RoomStore.RemoveMemberResult;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.core.store.RoomStore.RoomUser;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.DraftBuilder;
import io.kodama.model.EventPublishers;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.UnknownCursorException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PostgresRoomStoreIT {

  static StoreFixture store;
  private UserId ann;
  private UserId bob;
  private UserId eve;

  @BeforeAll
  static void open() {
    store = new StoreFixture();
  }

  @AfterAll
  static void close() {
    store.close();
  }

  @BeforeEach
  void createUsers() {
    List<UserId> users = store.users(3);
    ann = users.get(0);
    bob = users.get(1);
    eve = users.get(2);
  }

  private static RoomId newId() {
    return new RoomId(store.ids.incrementAndGet());
  }

  private static Role roleOf(RoomId room, UserId user) {
    return store.rooms.findMembership(room, user).orElseThrow().role();
  }

  private static int membersCount(RoomId room) {
    return store.rooms.find(room).orElseThrow().membersCount();
  }

  @Test
  void shouldCreateGroupWithOwnerAndDistinctMembers() {
    RoomId id = newId();

    CreateResult created =
        store.rooms.create(
            new NewRoom(id, RoomType.GROUP, "Tea", ann, List.of(bob, ann, bob), NOW));

    Room room = new Room(id, RoomType.GROUP, "Tea", 2, 0, 0, NOW);
    assertThat(created).isEqualTo(new CreateResult.New(room, List.of(ann, bob)));
    assertThat(store.rooms.find(id)).contains(room);
    assertThat(roleOf(id, ann)).isEqualTo(Role.OWNER);
    assertThat(roleOf(id, bob)).isEqualTo(Role.MEMBER);
    assertThat(store.rooms.findMembership(id, eve)).isEmpty();
    assertThat(store.rooms.filterMembers(id, List.of(eve, bob, ann)))
        .containsExactlyInAnyOrder(ann, bob);
  }

  @Test
  void shouldSkipOnlyRoomWithUnknownUsers() {
    UserId unknownUser = new UserId(Long.MAX_VALUE);
    RoomId good = newId();
    RoomId bad = newId();

    List<CreateResult> created =
        store.rooms.createAll(
            List.of(
                new NewRoom(bad, RoomType.GROUP, "x", null, List.of(ann, unknownUser), NOW),
                new NewRoom(good, RoomType.CHANNEL, "y", null, List.of(bob, ann), NOW)));

    assertThat(created.get(0)).isEqualTo(new CreateResult.UnknownUsers(List.of(unknownUser)));
    assertThat(store.rooms.find(bad)).isEmpty();
    assertThat(roleOf(good, bob)).isEqualTo(Role.OWNER);
  }

  @Test
  void shouldReturnSameDirectRoomForEitherUser() {
    RoomId id = newId();
    assertThat(store.rooms.findDirect(ann, bob)).isEmpty();
    CreateResult first = store.rooms.getOrCreateDirect(id, bob, ann, NOW);
    assertThat(store.rooms.findDirect(ann, bob)).map(Room::roomId).contains(id);
    store.send(id, ann, "hello");

    assertThat(first).isInstanceOf(CreateResult.New.class);
    Room existing = new Room(id, RoomType.DIRECT, null, 2, 1, 0, NOW);
    assertThat(store.rooms.getOrCreateDirect(newId(), ann, bob, NOW))
        .isEqualTo(new CreateResult.Existing(existing));
    NewRoom bulk = new NewRoom(newId(), RoomType.DIRECT, null, null, List.of(ann, bob), NOW);
    NewRoom other = new NewRoom(newId(), RoomType.DIRECT, null, null, List.of(ann, eve), NOW);
    NewRoom same = new NewRoom(newId(), RoomType.DIRECT, null, null, List.of(eve, ann), NOW);
    List<CreateResult> created = store.rooms.createAll(List.of(bulk, other, same));
    assertThat(created.get(0)).isEqualTo(new CreateResult.Existing(existing));
    assertThat(created.get(1)).isInstanceOf(CreateResult.New.class);
    assertThat(created.get(2)).isInstanceOf(CreateResult.Existing.class);
  }

  @Test
  void shouldCreateOneDirectRoomForConcurrentCalls() throws Exception {
    Callable<Boolean> call =
        () -> store.rooms.getOrCreateDirect(newId(), ann, bob, NOW) instanceof CreateResult.New;
    int createdCount = 0;
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> result : callers.invokeAll(java.util.Collections.nCopies(16, call))) {
        createdCount += result.get() ? 1 : 0;
      }
    }

    assertThat(createdCount).isEqualTo(1);
    assertThat(store.rooms.listPositions(ann)).hasSize(1);
  }

  @Test
  void shouldPaginateRoomsByLatestActivity() {
    List<RoomId> rooms =
        IntStream.range(0, 7).mapToObj(i -> store.group(List.of(ann, bob))).toList();
    RoomId direct = newId();
    store.rooms.getOrCreateDirect(direct, ann, bob, NOW);
    Message last =
        StoreFixture.stored(
            store
                .messages
                .append(
                    List.of(
                        new DraftBuilder(rooms.get(2), bob, "newest", NOW.plusSeconds(60))
                            .clientId(java.util.UUID.randomUUID())
                            .build()))
                .getFirst());
    store.rooms.removeMember(rooms.get(4), ann, NOW);

    List<RoomSummary> all = new ArrayList<>();
    String cursor = null;
    do {
      Slice<RoomSummary> slice = store.roomList.list(ann, "", cursor, 3);
      all.addAll(slice.items());
      cursor = slice.nextCursor();
    } while (cursor != null);

    assertThat(all.stream().map(line -> line.room().roomId()))
        .containsExactly(
            rooms.get(2),
            direct,
            rooms.get(6),
            rooms.get(5),
            rooms.get(3),
            rooms.get(1),
            rooms.get(0));
    assertThat(all.getFirst().lastMessage()).isEqualTo(last);
    assertThat(all.get(1).peer().user().userId()).isEqualTo(bob);
    assertThat(all.get(2).lastMessage()).isNull();
    assertThat(all.get(2).peer()).isNull();
    assertThat(store.rooms.listPositions(ann).stream().map(RoomPosition::roomId))
        .containsExactlyElementsOf(all.stream().map(line -> line.room().roomId()).toList());
    assertThat(store.rooms.listPositions(ann, List.of(rooms.get(2), rooms.get(4))))
        .containsExactly(new RoomPosition(rooms.get(2), new RoomHead(1, 0), 0, false));
  }

  @Test
  void shouldPageThroughMembers() {
    List<UserId> users = store.users(10);
    RoomId room = store.group(users);

    List<UserId> seen = new ArrayList<>();
    String cursor = null;
    do {
      Slice<Member> slice = store.rooms.listMembers(room, cursor, 4);
      slice.items().forEach(member -> seen.add(member.userId()));
      cursor = slice.nextCursor();
    } while (cursor != null);

    assertThat(seen).containsExactlyInAnyOrderElementsOf(users);
  }

  @Test
  void shouldFindChannelsBySubstringBestMatchFirst() {
    for (String name :
        List.of("Zebra 100%", "zebra_10", "Zeal", "zebra", "A Zebra", "Unzebra", "ｾﾞﾌﾞﾗ")) {
      store.rooms.create(new NewRoom(newId(), RoomType.CHANNEL, name, ann, List.of(), NOW));
    }
    store.rooms.create(new NewRoom(newId(), RoomType.GROUP, "zebra secret", ann, List.of(), NOW));

    assertThat(store.rooms.searchChannels(new UserId(1), "ZEB", 10).stream().map(Room::name))
        .containsExactly("zebra", "Zebra 100%", "zebra_10", "A Zebra", "Unzebra");
    assertThat(store.rooms.searchChannels(new UserId(1), "zebra_", 10)).hasSize(1);
    assertThat(store.rooms.searchChannels(new UserId(1), "z", 2)).hasSize(2);
    assertThat(store.rooms.searchChannels(new UserId(1), "ぶら", 10).stream().map(Room::name))
        .containsExactly("ｾﾞﾌﾞﾗ");
    assertThat(store.rooms.searchChannels(new UserId(1), "", 200)).hasSizeGreaterThanOrEqualTo(7);
  }

  @Test
  void shouldRankAnExactChannelBeforeAFullPageOfPrefixMatches() {
    for (String name : List.of("okapi 3", "okapi 2", "okapi 1", "Ökapi", "an okapi")) {
      store.rooms.create(new NewRoom(newId(), RoomType.CHANNEL, name, ann, List.of(), NOW));
    }

    assertThat(store.rooms.searchChannels(ann, "okapi", 3).stream().map(Room::name))
        .containsExactly("Ökapi", "okapi 1", "okapi 2");
    assertThat(store.rooms.searchChannels(ann, "okapi 1", 1).stream().map(Room::name))
        .containsExactly("okapi 1");
  }

  @Test
  void shouldFindOwnRoomsByNameOrPeerName() {
    RoomId tea = store.group(List.of(ann, bob));
    store.rooms.rename(tea, "お茶の会", ann, NOW);
    RoomId direct = newId();
    store.rooms.getOrCreateDirect(direct, ann, bob, NOW);
    store.users.rename(bob, "Bób Brown", Instant.now());
    RoomId foreign = store.group(List.of(eve));
    store.rooms.rename(foreign, "お茶", eve, NOW);

    assertThat(ownRooms("オチャ")).isEmpty();
    assertThat(ownRooms("茶ノ")).containsExactly(tea);
    assertThat(ownRooms("BROWN")).containsExactly(direct);
    assertThat(ownRooms("bob b")).containsExactly(direct);
    assertThat(ownRooms(" ")).containsExactlyInAnyOrder(tea, direct);
  }

  private List<RoomId> ownRooms(String text) {
    return store.roomList.list(ann, text, null, 10).items().stream()
        .map(summary -> summary.room().roomId())
        .toList();
  }

  @Test
  void shouldAddChangeAndRemoveMembersAndCountThem() {
    RoomId room = store.group(List.of(ann));

    assertThat(store.rooms.putMember(room, bob, Role.MEMBER, NOW)).isEqualTo(PutMemberResult.ADDED);
    assertThat(store.rooms.putMember(room, bob, Role.MEMBER, NOW))
        .isEqualTo(PutMemberResult.UNCHANGED);
    assertThat(store.rooms.putMember(room, bob, Role.ADMIN, NOW))
        .isEqualTo(PutMemberResult.ROLE_CHANGED);
    assertThat(store.rooms.putMember(room, new UserId(99), Role.MEMBER, NOW))
        .isEqualTo(PutMemberResult.UNKNOWN_USER);
    assertThat(store.rooms.putMember(newId(), bob, Role.MEMBER, NOW))
        .isEqualTo(PutMemberResult.UNKNOWN_USER);
    assertThat(membersCount(room)).isEqualTo(2);
    assertThat(store.rooms.removeMember(room, bob, NOW))
        .isEqualTo(new RemoveMemberResult.Left(Optional.empty()));
    assertThat(store.rooms.removeMember(room, bob, NOW))
        .isEqualTo(new RemoveMemberResult.NotMember());
    assertThat(membersCount(room)).isEqualTo(1);
  }

  @Test
  void shouldMarkHistoryAsReadForNewMember() {
    RoomId room = store.group(List.of(ann));
    store.send(room, ann, "1");
    store.send(room, ann, "2");

    store.rooms.putMember(room, bob, Role.MEMBER, NOW);

    assertThat(store.rooms.listPositions(bob))
        .containsExactly(new RoomPosition(room, new RoomHead(2, 0), 2, false));
  }

  @Test
  void shouldKeepReadMarkerOfRejoiningMember() {
    RoomId room = store.group(List.of(ann, bob));
    store.send(room, ann, "1");
    store.send(room, ann, "2");
    store.rooms.advanceReadMarkers(List.of(new ReadMarker(room, bob, 1)));
    store.rooms.removeMember(room, bob, NOW);

    store.rooms.putMember(room, bob, Role.MEMBER, NOW.plusSeconds(1));

    assertThat(store.rooms.listPositions(bob))
        .containsExactly(new RoomPosition(room, new RoomHead(2, 0), 1, false));
  }

  @Test
  void shouldPassOwnershipToOldestAdminElseOldestMember() {
    RoomId room = store.group(List.of(ann));
    store.rooms.putMember(room, bob, Role.MEMBER, NOW.plusSeconds(1));
    store.rooms.putMember(room, eve, Role.ADMIN, NOW.plusSeconds(2));

    assertThat(store.rooms.removeMember(room, ann, NOW.plusSeconds(3)))
        .isEqualTo(new RemoveMemberResult.Left(Optional.of(eve)));
    assertThat(roleOf(room, eve)).isEqualTo(Role.OWNER);
    assertThat(store.rooms.removeMember(room, eve, NOW.plusSeconds(4)))
        .isEqualTo(new RemoveMemberResult.Left(Optional.of(bob)));
    assertThat(roleOf(room, bob)).isEqualTo(Role.OWNER);
    assertThat(store.rooms.removeMember(room, bob, NOW.plusSeconds(5)))
        .isEqualTo(new RemoveMemberResult.Left(Optional.empty()));
    assertThat(membersCount(room)).isZero();
  }

  @Test
  void shouldNotDemoteOwnerByRoleChange() {
    RoomId room = store.group(List.of(ann, bob));

    assertThat(store.rooms.putMember(room, ann, Role.MEMBER, NOW))
        .isEqualTo(PutMemberResult.OWNS_IT);

    assertThat(roleOf(room, ann)).isEqualTo(Role.OWNER);
  }

  @Test
  void shouldRejectInvalidCursor() {
    RoomId room = store.group(List.of(ann, bob));

    for (String cursor : List.of("", "x", "0", "MjAyNg", "MjAyNi0wNS0wMVQxMjowMDowMFogeA")) {
      assertThatThrownBy(() -> store.roomList.list(ann, "", cursor, 10))
          .isInstanceOf(UnknownCursorException.class);
      assertThatThrownBy(() -> store.rooms.listMembers(room, cursor, 10))
          .isInstanceOf(UnknownCursorException.class);
    }
  }

  @Test
  void shouldMoveReadMarkersForwardOnlyAndNotPastTheEnd() {
    RoomId room = store.group(List.of(ann, bob));
    IntStream.range(0, 5).forEach(i -> store.send(room, ann, "m"));

    assertThat(store.rooms.advanceReadMarkers(List.of(mark(room, bob, 3), mark(room, bob, 2))))
        .containsExactly(new AdvancedMarker(room, bob, 3, true));
    assertThat(store.rooms.advanceReadMarkers(List.of(mark(room, bob, 1), mark(room, eve, 1))))
        .isEmpty();
    assertThat(store.rooms.advanceReadMarkers(List.of(mark(room, bob, 99))))
        .containsExactly(new AdvancedMarker(room, bob, 5, true));
  }

  @Test
  void shouldCountUnreadMessagesUpToTheLastSeqThatItReturns() {
    RoomId room = store.group(List.of(ann, bob));
    store.send(room, ann, "first");
    Membership earlier = store.rooms.findMembership(room, bob).orElseThrow();
    store.send(room, ann, "second");

    assertThat(store.rooms.countUnread(earlier))
        .extracting(count -> count.membership().room().lastSeq(), count -> count.unread())
        .containsExactly(2L, 2L);
  }

  @Test
  void shouldMoveReadMarkerBackOnlyForReader() {
    RoomId room = store.group(List.of(ann, bob));
    IntStream.range(0, 5).forEach(i -> store.send(room, ann, "m"));
    store.rooms.advanceReadMarkers(List.of(mark(room, bob, 4)));

    assertThat(store.rooms.markUnread(mark(room, bob, 5))).as("not read yet").isFalse();
    assertThat(store.rooms.markUnread(mark(room, eve, 1))).isFalse();
    assertThat(store.rooms.markUnread(mark(room, bob, 2))).isTrue();
    assertThat(store.rooms.markUnread(mark(room, bob, 2))).as("again").isFalse();

    assertThat(store.rooms.findMembership(room, bob).orElseThrow())
        .extracting(Membership::readSeq, found -> store.rooms.countUnread(found).unread())
        .containsExactly(1L, 4L);
    assertThat(store.rooms.listMembers(room, null, 9).items())
        .extracting(Member::userId, Member::readSeq)
        .contains(tuple(bob, 4L));
    assertThat(store.rooms.advanceReadMarkers(List.of(mark(room, bob, 4))))
        .containsExactly(new AdvancedMarker(room, bob, 4, false));
    assertThat(store.rooms.advanceReadMarkers(List.of(mark(room, bob, 5))))
        .containsExactly(new AdvancedMarker(room, bob, 5, true));
    assertThat(store.rooms.markUnread(mark(room, bob, 0))).isTrue();
    assertThat(store.rooms.findMembership(room, bob).orElseThrow().readSeq()).isZero();
  }

  private static ReadMarker mark(RoomId room, UserId user, long seq) {
    return new ReadMarker(room, user, seq);
  }

  @Test
  void shouldDeleteRoomAndReturnItsMembers() {
    RoomId room = store.group(List.of(ann, bob, eve));
    store.rooms.removeMember(room, eve, NOW);
    long messages = store.rooms.totals().messages();
    store.messages.append(List.of(draft(room, ann, "x"), draft(room, bob, "y")));
    assertThat(store.rooms.totals().messages()).isEqualTo(messages + 2);

    assertThat(store.rooms.delete(room, Actor.OPERATOR, NOW)).containsExactlyInAnyOrder(ann, bob);
    assertThat(store.rooms.delete(room, Actor.OPERATOR, NOW)).isEmpty();
    assertThat(store.rooms.find(room)).isEmpty();
    assertThat(store.rooms.listPositions(ann)).isEmpty();
    assertThat(store.rooms.totals().messages()).isEqualTo(messages);
  }

  @Test
  void shouldRename() {
    RoomId room = store.group(List.of(ann));

    store.rooms.rename(room, "Kaffee", ann, NOW);

    assertThat(store.rooms.find(room).orElseThrow().name()).isEqualTo("Kaffee");
  }

  @Test
  void shouldKeepNewestRoomEventsAndDropThemOnDelete() {
    RoomId room = store.group(List.of(ann));
    RoomId other = store.group(List.of(ann));
    store.rooms.rename(other, "other", ann, NOW);
    for (int i = 1; i <= RoomEvent.MAX_RETAINED + 3; i++) {
      store.rooms.rename(room, "name " + i, ann, NOW);
    }

    List<RoomEvent> events = store.rooms.listEvents(room, 0, 0, 1_000);

    assertThat(events).hasSize(RoomEvent.MAX_RETAINED);
    assertThat(events.getFirst())
        .isEqualTo(
            new RoomEvent(
                RoomEvent.MAX_RETAINED + 3,
                0,
                RoomEvent.Kind.RENAMED,
                ann,
                null,
                "name " + (RoomEvent.MAX_RETAINED + 3),
                NOW));
    assertThat(events.getLast().number()).isEqualTo(4);
    assertThat(store.rooms.listEvents(other, 0, 0, 1_000)).hasSize(1);
    store.rooms.delete(room, Actor.OPERATOR, NOW);
    assertThat(store.rooms.listEvents(room, 0, 0, 1_000)).isEmpty();
  }

  @Test
  void shouldCountMembersCorrectlyUnderConcurrentChanges() throws Exception {
    RoomId room = store.group(List.of(ann));
    List<UserId> users = store.users(24);
    Set<UserId> staying = new HashSet<>(users.subList(0, 12));
    List<Callable<Object>> calls = new ArrayList<>();
    for (UserId user : users) {
      calls.add(
          () -> {
            store.rooms.putMember(room, user, Role.MEMBER, NOW);
            return staying.contains(user) ? true : store.rooms.removeMember(room, user, NOW);
          });
    }
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Object> call : callers.invokeAll(calls)) {
        call.get();
      }
    }

    assertThat(membersCount(room)).isEqualTo(13);
    assertThat(store.rooms.listMembers(room, null, 100).items()).hasSize(13);
  }

  @Test
  void shouldReturnLiveEventPermissionsInBatch() {
    RoomId group = newId();
    RoomId channel = newId();
    store.rooms.create(new NewRoom(group, RoomType.GROUP, "g", ann, List.of(ann, bob), NOW));
    store.rooms.create(
        new NewRoom(channel, RoomType.CHANNEL, "c" + channel, ann, List.of(ann), NOW));
    store.rooms.setPublishers(group, EventPublishers.BACKEND);

    List<RoomUser> visits =
        List.of(
            new RoomUser(channel, eve),
            new RoomUser(newId(), ann),
            new RoomUser(group, bob),
            new RoomUser(channel, ann),
            new RoomUser(group, bob));

    Optional<LiveEventAccess> ofBob =
        Optional.of(
            new LiveEventAccess(
                RoomType.GROUP, false, EventPublishers.BACKEND, Role.MEMBER, false));
    assertThat(store.rooms.findLiveEventAccess(visits))
        .containsExactly(
            Optional.of(
                new LiveEventAccess(RoomType.CHANNEL, false, EventPublishers.ADMINS, null, false)),
            Optional.empty(),
            ofBob,
            Optional.of(
                new LiveEventAccess(
                    RoomType.CHANNEL, false, EventPublishers.ADMINS, Role.OWNER, false)),
            ofBob);
  }
}
