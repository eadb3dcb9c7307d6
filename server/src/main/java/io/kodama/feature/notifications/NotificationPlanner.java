package io.kodama.feature.notifications;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.presence.Presence;
import io.kodama.core.store.Range;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.notifications.GracePeriodTracker.PendingRoom;
import io.kodama.feature.notifications.store.EndedStreams;
import io.kodama.feature.notifications.store.MessageConsumer;
import io.kodama.feature.notifications.store.MessageConsumer.Backlog;
import io.kodama.feature.notifications.store.MessageConsumer.Purpose;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.Candidate;
import io.kodama.feature.notifications.store.PendingNotificationStore.Edits;
import io.kodama.feature.notifications.store.PendingNotificationStore.PendingNotification;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which devices to notify of new messages. Rooms are processed in batches, and large rooms
 * a few thousand members at a time. Not thread-safe; blocks.
 *
 * <p>A room's checkpoint is written last. If the process dies before that, another one repeats the
 * decisions, which is idempotent.
 */
final class NotificationPlanner {

  /** Rooms per batch. */
  private static final int ROOM_BATCH_SIZE = 500;

  /** If a room receives more messages than this within seconds, only the newest are considered. */
  private static final int MAX_MESSAGES_PER_ROOM = 200;

  /** Loading the devices of fewer members costs less than a second pass over their room. */
  private static final int MIN_POSTPONED_MEMBERS = 50;

  /** Longer than it takes to process the largest room. */
  private static final Duration LEASE = Duration.ofMinutes(1);

  private final MessageConsumer consumer;
  private final PendingNotificationStore store;
  private final DeliveryReceipts receipts;
  private final Presence presence;
  private final GracePeriodTracker firstSeen;
  private final Duration expiry;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Metrics metrics;
  private volatile long lag;

  NotificationPlanner(
      MessageConsumer consumer,
      PendingNotificationStore store,
      DeliveryReceipts receipts,
      Presence presence,
      GracePeriodTracker firstSeen,
      Duration expiry,
      InstantSource clock,
      LongSupplier nanoTime,
      Metrics metrics) {
    this.consumer = consumer;
    this.store = store;
    this.receipts = receipts;
    this.presence = presence;
    this.firstSeen = firstSeen;
    this.expiry = expiry;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.metrics = metrics;
    metrics.registerConsumerLag(Purpose.PUSH, this, decider -> decider.lag);
  }

  /**
   * The new messages of a room, newest first.
   *
   * @param matured messages whose grace period for connected devices has elapsed
   * @param fresh messages that are still within the grace period
   * @param addressees the addressees of the messages of all rooms in the batch
   */
  private record NewMessages(
      PendingRoom pendingRoom,
      List<Message> matured,
      List<Message> fresh,
      MessageAddressees addressees) {

    List<Message> all() {
      return Stream.concat(fresh.stream(), matured.stream()).toList();
    }
  }

  /**
   * Processes new messages: immediately for users without a connected device, and after the grace
   * period for the others. Returns whether another run is needed.
   */
  boolean plan(ItemGuard guard) throws InterruptedException {
    List<Backlog> behind = consumer.listBacklogs();
    lag = behind.stream().mapToLong(Backlog::remaining).sum();
    List<PendingRoom> pendingRooms = firstSeen.update(behind, nanoTime.getAsLong());
    for (int from = 0; from < pendingRooms.size(); from += ROOM_BATCH_SIZE) {
      plan(
          pendingRooms.subList(from, Math.min(from + ROOM_BATCH_SIZE, pendingRooms.size())), guard);
    }
    return !consumer.isIdle();
  }

  private void plan(List<PendingRoom> pendingRooms, ItemGuard guard) throws InterruptedException {
    Instant now = clock.instant();
    Set<RoomId> leased =
        consumer.acquire(
            pendingRooms.stream().map(PendingRoom::room).toList(), now, now.plus(LEASE));
    guard.run(
        pendingRooms.stream().filter(pendingRoom -> leased.contains(pendingRoom.roomId())).toList(),
        pendingRoom -> "room " + pendingRoom.roomId(),
        rooms -> decide(rooms, now),
        skipped -> consumer.advance(checkpoints(skipped, lastSeqs(skipped))));
  }

  private static Map<RoomId, Long> lastSeqs(List<PendingRoom> pendingRooms) {
    Map<RoomId, Long> seqs = new HashMap<>();
    pendingRooms.forEach(pendingRoom -> seqs.put(pendingRoom.roomId(), pendingRoom.lastSeq()));
    return seqs;
  }

  private void decide(List<PendingRoom> leasedRooms, Instant now) throws InterruptedException {
    Map<RoomId, Long> decided = lastSeqs(leasedRooms);
    for (var batch : ReadBudget.batches(leasedRooms, this::loadNewMessages)) {
      var members = new UndeliveredMembers(store, receipts, newestSeqs(batch.result()));
      while (members.hasNext()) {
        store.upsert(createNotifications(members.next(), batch.result(), decided, now));
      }
    }
    store.upsertForEditedMentions(edits(leasedRooms), now);
    consumer.advance(checkpoints(leasedRooms, decided));
  }

  /** Omits rooms without new messages, such as those that only have a new reaction. */
  private static Map<RoomId, Long> newestSeqs(Map<RoomId, NewMessages> rooms) {
    return rooms.values().stream()
        .flatMap(room -> room.all().stream())
        .collect(Collectors.toMap(Message::roomId, Message::seq, Math::max));
  }

  private static List<Edits> edits(List<PendingRoom> pendingRooms) {
    return pendingRooms.stream()
        .map(PendingRoom::room)
        .filter(room -> room.head().rev() > room.checkpoint().rev())
        .map(
            room ->
                new Edits(
                    room.roomId(),
                    room.checkpoint().seq(),
                    room.checkpoint().rev(),
                    room.head().rev()))
        .toList();
  }

  /** Returns each room's new checkpoint, including the revision that was observed. */
  private static Map<RoomId, RoomHead> checkpoints(
      List<PendingRoom> pendingRooms, Map<RoomId, Long> decided) {
    Map<RoomId, RoomHead> checkpoints = new HashMap<>();
    for (PendingRoom pendingRoom : pendingRooms) {
      long seq = Objects.requireNonNull(decided.get(pendingRoom.roomId()));
      checkpoints.put(pendingRoom.roomId(), new RoomHead(seq, pendingRoom.room().head().rev()));
    }
    return checkpoints;
  }

  private Map<RoomId, NewMessages> loadNewMessages(List<PendingRoom> pendingRooms) {
    List<Range> ranges = new ArrayList<>();
    pendingRooms.forEach(
        pendingRoom -> ranges.addAll(List.of(maturedRange(pendingRoom), freshRange(pendingRoom))));
    // A streamed answer counts as new when its final text is stored.
    Map<RoomId, List<Range>> streams =
        new EndedStreams(store.database()).among(edits(pendingRooms));
    streams.values().forEach(ranges::addAll);
    Map<Range, List<Message>> newest = store.findNewestMessages(ranges, MAX_MESSAGES_PER_ROOM);
    MessageAddressees addressees =
        MessageAddressees.load(newest.values().stream().flatMap(List::stream).toList(), store);
    Map<RoomId, NewMessages> newMessages = new HashMap<>();
    for (PendingRoom pendingRoom : pendingRooms) {
      List<Message> matured =
          new ArrayList<>(newest.getOrDefault(maturedRange(pendingRoom), List.of()));
      for (Range stream : streams.getOrDefault(pendingRoom.roomId(), List.of())) {
        matured.addAll(newest.getOrDefault(stream, List.of()));
      }
      List<Message> fresh = newest.getOrDefault(freshRange(pendingRoom), List.of());
      newMessages.put(
          pendingRoom.roomId(), new NewMessages(pendingRoom, matured, fresh, addressees));
    }
    return newMessages;
  }

  private static Range maturedRange(PendingRoom pendingRoom) {
    return new Range(pendingRoom.roomId(), pendingRoom.decidedSeq(), pendingRoom.maturedSeq());
  }

  private static Range freshRange(PendingRoom pendingRoom) {
    return new Range(pendingRoom.roomId(), pendingRoom.maturedSeq(), pendingRoom.lastSeq());
  }

  /**
   * @param decided is moved back for rooms in which a connected device is still within its grace
   *     period
   */
  private List<PendingNotification> createNotifications(
      UndeliveredMembers.Page page,
      Map<RoomId, NewMessages> rooms,
      Map<RoomId, Long> decided,
      Instant now)
      throws InterruptedException {
    Instant notBefore = now.minus(expiry);
    ConnectedUsers connected = ConnectedUsers.among(usersInGracePeriod(page, rooms), presence);
    List<Candidate> devices =
        store.listCandidates(dueMembers(page, rooms, connected, decided), now);
    ThreadFollowers followers = loadFollowers(devices, rooms);
    List<PendingNotification> notifications = new ArrayList<>();
    for (Candidate device : devices) {
      NewMessages newMessages = Objects.requireNonNull(rooms.get(device.roomId()));
      long deliveredSeq = page.delivered().upTo(device.roomId(), device.userId(), device.member());
      Function<List<Message>, Optional<NotificationDigest>> digest =
          messages ->
              NotificationDigest.of(
                  messages,
                  device.userId(),
                  device.member(),
                  deliveredSeq,
                  notBefore,
                  newMessages.addressees().with(followers));
      boolean isConnected = connected.users().contains(device.userId());
      if (isConnected && digest.apply(newMessages.fresh()).isPresent()) {
        decided.put(device.roomId(), newMessages.pendingRoom().maturedSeq());
      }
      digest
          .apply(isConnected ? newMessages.matured() : newMessages.all())
          .ifPresent(
              summary -> {
                PushStage.DECIDED.record(metrics, device.kind());
                notifications.add(
                    new PendingNotification(
                        device.roomId(),
                        device.userId(),
                        device.deviceId(),
                        summary.newest().seq(),
                        summary.since()));
              });
    }
    return notifications;
  }

  private ThreadFollowers loadFollowers(List<Candidate> devices, Map<RoomId, NewMessages> rooms) {
    if (devices.isEmpty()) {
      return ThreadFollowers.NONE;
    }
    return ThreadFollowers.load(
        rooms.values().stream().flatMap(room -> room.all().stream()).toList(),
        devices.stream()
            .collect(
                Collectors.groupingBy(
                    Candidate::roomId, Collectors.mapping(Candidate::userId, Collectors.toSet()))),
        store);
  }

  /**
   * Omits connected members while all new messages of their room are within the grace period, and
   * holds that room's checkpoint. Nearly all of them confirm in time, so their devices are never
   * loaded.
   */
  private static Map<RoomId, List<UserId>> dueMembers(
      UndeliveredMembers.Page page,
      Map<RoomId, NewMessages> rooms,
      ConnectedUsers connected,
      Map<RoomId, Long> decided) {
    Map<RoomId, List<UserId>> due = new HashMap<>();
    page.members()
        .forEach(
            (room, members) -> {
              NewMessages messages = Objects.requireNonNull(rooms.get(room));
              List<UserId> users = new ArrayList<>(members);
              if (users.size() >= MIN_POSTPONED_MEMBERS
                  && messages.matured().isEmpty()
                  && users.removeIf(connected.users()::contains)) {
                decided.put(room, messages.pendingRoom().maturedSeq());
              }
              due.put(room, users);
            });
    return due;
  }

  /** Returns the members of rooms that have messages within the grace period. */
  private static Set<UserId> usersInGracePeriod(
      UndeliveredMembers.Page page, Map<RoomId, NewMessages> rooms) {
    return page.members().entrySet().stream()
        .filter(room -> !Objects.requireNonNull(rooms.get(room.getKey())).fresh().isEmpty())
        .flatMap(room -> room.getValue().stream())
        .collect(Collectors.toSet());
  }
}
