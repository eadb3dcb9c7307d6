package io.kodama.core.gateway.rooms;

import io.kodama.core.delivery.RoomChange;
import io.kodama.core.gateway.ports.ConnectionIndex;
import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RoomUser;
import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.core.store.changes.MemberChangeStore;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ChangeLogReader;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Keeps the subscriptions of connections equal to the stored memberships, without relying on hints.
 * It compares the connected members that the change log names, and all connected users only after a
 * reset of the log. Confined to its job.
 */
public final class MembershipReconciler {

  public static final Job JOB =
      Job.delayed("member-removals", Duration.ofSeconds(1)).formerly("departures");

  private static final int USERS_PER_STATEMENT = 500;
  private static final Duration LOOP_TIMEOUT = Duration.ofSeconds(5);
  private static final long UNKNOWN_SEQ = Long.MAX_VALUE;

  private final ConnectionIndex<? extends RoomConnection> connections;
  private final RoomFeeds feeds;
  private final RoomChangeApplier changes;
  private final RoomStore rooms;
  private final RoomChangeFeed roomChanges;
  private final ChangeLogReader log;
  private long cursor = RoomChangeFeed.START;

  /** The memberships to compare, each with the room's newest {@code seq} when the user joined. */
  private final Map<RoomUser, Long> pending = new HashMap<>();

  /** The users whose rooms have not been compared since the last reset. */
  private final Set<UserId> unverified = new HashSet<>();

  private record Join(RoomId room, long seq) {}

  public MembershipReconciler(
      ConnectionIndex<? extends RoomConnection> connections,
      RoomFeeds feeds,
      RoomChangeApplier changes,
      GatewayPorts ports) {
    this.connections = connections;
    this.feeds = feeds;
    this.changes = changes;
    this.rooms = ports.rooms();
    this.roomChanges = ports.roomChanges();
    this.log = roomChanges.members().follow(List.of("memberships"));
  }

  /** Call before the first connection is accepted. */
  public void start(JobRunner jobs, Duration interval) {
    log.skip();
    jobs.poll(
        JOB.withInterval(interval),
        ChangeSignal.anyOf(List.of(log.changes(), roomChanges.changes(RoomChangeFeed.ACCESS))),
        this::run);
  }

  /** Returns whether another run is needed. */
  private boolean run() {
    log.read(this::enqueue);
    applyRoomAccess();
    List.copyOf(unverified).stream()
        .gather(Gatherers.windowFixed(USERS_PER_STATEMENT))
        .forEach(this::findDifferences);
    applyPending();
    return !pending.isEmpty() || !unverified.isEmpty();
  }

  /** A user who connects later needs nothing, because the handshake reads the store. */
  private void enqueue(ChangeLogReader.Batch batch) {
    if (batch.isReset()) {
      unverified.addAll(connections.users());
      verifyWatchers(_ -> true);
    }
    for (ChangeLogReader.Entry entry : batch.entries()) {
      if (!connections.ofUser(entry.user()).isEmpty()) {
        pending.merge(MemberChangeStore.member(entry), entry.value(), Math::max);
      }
    }
  }

  private void applyRoomAccess() {
    ChangedRooms changed = roomChanges.read(RoomChangeFeed.ACCESS, cursor, feeds::rooms);
    for (RoomId room : changed.deleted(feeds::rooms)) {
      // A room whose feed is newer than the result is missing from it too.
      if (feeds.find(room) != null && rooms.find(room).isEmpty()) {
        changes.apply(new RoomChange.Deleted(room));
      }
    }
    if (changed.complete() || !changed.rooms().isEmpty()) {
      verifyWatchers(room -> changed.complete() || changed.rooms().containsKey(room));
    }
    cursor = changed.cursor();
  }

  /** A gateway without members of a channel gets no hint when the channel becomes private. */
  private void verifyWatchers(Predicate<RoomId> hasChanged) {
    connections.forEachOnLoop(connection -> connection.verifyWatchedChannels(hasChanged));
  }

  private void findDifferences(List<UserId> users) {
    List<List<RoomStore.RoomPosition>> positions = rooms.listPositions(users);
    Map<UserId, Set<RoomId>> stored = new HashMap<>();
    for (int i = 0; i < users.size(); i++) {
      stored.put(
          users.get(i),
          positions.get(i).stream()
              .map(RoomStore.RoomPosition::roomId)
              .collect(Collectors.toSet()));
    }
    Set<RoomUser> different = ConcurrentHashMap.newKeySet();
    Set<UserId> joining = ConcurrentHashMap.newKeySet();
    inspect(
        users,
        user -> user,
        (user, connection) -> {
          if (!connection.isOpen()) {
            joining.add(user);
            return;
          }
          Set<RoomId> expected = Objects.requireNonNull(stored.get(user));
          Stream.concat(expected.stream(), connection.subscriptions().rooms().stream())
              .filter(room -> expected.contains(room) != connection.isMember(room))
              .forEach(room -> different.add(new RoomUser(room, user)));
        });
    different.forEach(member -> pending.putIfAbsent(member, UNKNOWN_SEQ));
    users.stream().filter(user -> !joining.contains(user)).forEach(unverified::remove);
  }

  /**
   * A removal is applied even without a subscription, because it also cancels an addition in
   * progress and ends a banned user's live events. An addition stays pending until every connection
   * has it.
   */
  private void applyPending() {
    Set<RoomUser> members = roomChanges.members().findStates(pending.keySet()).keySet();
    groupUsers(pending.keySet().stream().filter(one -> !members.contains(one)), RoomUser::roomId)
        .forEach((room, users) -> changes.apply(new RoomChange.MembersRemoved(room, users)));
    Set<RoomUser> missing = ConcurrentHashMap.newKeySet();
    Set<RoomUser> joining = ConcurrentHashMap.newKeySet();
    inspect(
        members,
        RoomUser::userId,
        (member, connection) -> {
          if (!connection.isMember(member.roomId())) {
            (connection.isOpen() ? missing : joining).add(member);
          }
        });
    pending.keySet().removeIf(one -> !missing.contains(one) && !joining.contains(one));
    groupUsers(
            missing.stream(), one -> new Join(one.roomId(), pending.getOrDefault(one, UNKNOWN_SEQ)))
        .forEach(
            (join, users) ->
                rooms.find(join.room()).ifPresent(room -> add(room, join.seq(), users)));
  }

  private void add(Room room, long joinSeq, List<UserId> users) {
    changes.apply(new RoomChange.MembersAdded(JoinBacklog.asOf(room, joinSeq), users));
  }

  private static <K> Map<K, List<UserId>> groupUsers(
      Stream<RoomUser> members, Function<RoomUser, K> key) {
    return members.collect(
        Collectors.groupingBy(key, Collectors.mapping(RoomUser::userId, Collectors.toList())));
  }

  /** Visits the connections of each item's user on their event loops, and waits for all visits. */
  private <T> void inspect(
      Collection<T> items, Function<T, UserId> user, BiConsumer<T, RoomConnection> visitor) {
    Map<LoopShard, List<Runnable>> visits = new HashMap<>();
    for (T item : items) {
      for (RoomConnection connection : connections.ofUser(user.apply(item))) {
        visits
            .computeIfAbsent(connection.shard(), _ -> new ArrayList<>())
            .add(() -> visitor.accept(item, connection));
      }
    }
    visits.forEach(
        (shard, tasks) ->
            CompletableFuture.runAsync(() -> tasks.forEach(Runnable::run), shard)
                .orTimeout(LOOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join());
  }
}
