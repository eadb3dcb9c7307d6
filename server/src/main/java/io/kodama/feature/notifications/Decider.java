package io.kodama.feature.notifications;

import io.kodama.core.presence.Presence;
import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.notifications.FirstSeen.Look;
import io.kodama.feature.notifications.store.Follower;
import io.kodama.feature.notifications.store.Follower.Behind;
import io.kodama.feature.notifications.store.Follower.Purpose;
import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.feature.notifications.store.NoticeStore.Candidate;
import io.kodama.feature.notifications.store.NoticeStore.Edits;
import io.kodama.feature.notifications.store.NoticeStore.Notice;
import io.kodama.feature.notifications.store.NoticeStore.Range;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.PushHop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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
 * a few thousand devices at a time. Not thread-safe; blocks.
 *
 * <p>A room's checkpoint is written last. If the process dies before that, another one repeats the
 * decisions, which is idempotent.
 */
public final class Decider {

  /** Rooms per batch. */
  private static final int ROOMS = 500;

  private static final int DEVICES = 2_000;

  /** If a room receives more messages than this within seconds, only the newest are considered. */
  private static final int MESSAGES = 200;

  /** Longer than it takes to process the largest room. */
  private static final Duration TAKEN = Duration.ofMinutes(1);

  private final Follower follower;
  private final NoticeStore store;
  private final DeliveryReceipts receipts;
  private final Presence presence;
  private final FirstSeen firstSeen;
  private final Duration expiry;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Metrics metrics;
  private volatile long left;

  Decider(
      Follower follower,
      NoticeStore store,
      DeliveryReceipts receipts,
      Presence presence,
      FirstSeen firstSeen,
      Duration expiry,
      InstantSource clock,
      LongSupplier nanoTime,
      Metrics metrics) {
    this.follower = follower;
    this.store = store;
    this.receipts = receipts;
    this.presence = presence;
    this.firstSeen = firstSeen;
    this.expiry = expiry;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.metrics = metrics;
    metrics.follower(Purpose.PUSH, this, decider -> decider.left);
  }

  /**
   * The new messages of a room, newest first.
   *
   * @param ripe messages whose grace period for connected devices has elapsed
   * @param fresh messages that are still within the grace period
   * @param addressed the addressees of the messages of all rooms in the batch
   */
  private record News(Look look, List<Message> ripe, List<Message> fresh, Addressed addressed) {

    List<Message> all() {
      return Stream.concat(fresh.stream(), ripe.stream()).toList();
    }
  }

  /**
   * Processes new messages: immediately for users without a connected device, and after the grace
   * period for the others.
   */
  void decide() throws InterruptedException {
    List<Behind> behind = follower.behind();
    left = behind.stream().mapToLong(Behind::left).sum();
    List<Look> looks = firstSeen.look(behind, nanoTime.getAsLong());
    for (int from = 0; from < looks.size(); from += ROOMS) {
      decide(looks.subList(from, Math.min(from + ROOMS, looks.size())));
    }
  }

  private void decide(List<Look> looks) throws InterruptedException {
    Instant now = clock.instant();
    Set<RoomId> taken =
        follower.take(looks.stream().map(Look::room).toList(), now, now.plus(TAKEN));
    if (taken.isEmpty()) {
      return;
    }
    List<Look> ours = looks.stream().filter(look -> taken.contains(look.roomId())).toList();
    Map<RoomId, Long> decided = new HashMap<>();
    ours.forEach(look -> decided.put(look.roomId(), look.lastSeq()));
    List<Candidate> page = store.candidates(taken, null, now, DEVICES);
    // Most rooms have no device to notify, so their messages need not be read.
    Map<RoomId, News> news = page.isEmpty() ? Map.of() : news(ours);
    while (page.size() == DEVICES) {
      store.put(notices(page, news, decided, now.minus(expiry)));
      page = store.candidates(taken, page.getLast(), now, DEVICES);
    }
    store.put(notices(page, news, decided, now.minus(expiry)));
    store.putNamings(edits(ours), now);
    follower.advance(places(ours, decided));
  }

  private static List<Edits> edits(List<Look> looks) {
    return looks.stream()
        .map(Look::room)
        .filter(room -> room.head().rev() > room.done().rev())
        .map(
            room ->
                new Edits(room.roomId(), room.done().seq(), room.done().rev(), room.head().rev()))
        .toList();
  }

  /** Returns each room's new checkpoint, including the revision that was observed. */
  private static Map<RoomId, RoomHead> places(List<Look> looks, Map<RoomId, Long> decided) {
    Map<RoomId, RoomHead> places = new HashMap<>();
    for (Look look : looks) {
      long seq = Objects.requireNonNull(decided.get(look.roomId()));
      places.put(look.roomId(), new RoomHead(seq, look.room().head().rev()));
    }
    return places;
  }

  private Map<RoomId, News> news(List<Look> looks) {
    List<Range> ranges = new ArrayList<>();
    looks.forEach(look -> ranges.addAll(List.of(ripe(look), fresh(look))));
    Map<Range, List<Message>> newest = store.newest(ranges, MESSAGES);
    Addressed addressed =
        Addressed.in(newest.values().stream().flatMap(List::stream).toList(), store);
    Map<RoomId, News> news = new HashMap<>();
    for (Look look : looks) {
      List<Message> ripe = newest.getOrDefault(ripe(look), List.of());
      List<Message> fresh = newest.getOrDefault(fresh(look), List.of());
      news.put(look.roomId(), new News(look, ripe, fresh, addressed));
    }
    return news;
  }

  private static Range ripe(Look look) {
    return new Range(look.roomId(), look.decidedSeq(), look.ripeSeq());
  }

  private static Range fresh(Look look) {
    return new Range(look.roomId(), look.ripeSeq(), look.lastSeq());
  }

  /**
   * @param decided is moved back for rooms in which a connected device is still within its grace
   *     period
   */
  private List<Notice> notices(
      List<Candidate> devices,
      Map<RoomId, News> rooms,
      Map<RoomId, Long> decided,
      Instant notBefore)
      throws InterruptedException {
    DeliveredSeqs delivered = DeliveredSeqs.read(receipts, members(devices));
    ConnectedUsers connected = ConnectedUsers.among(offeredTime(devices, rooms), presence);
    List<Notice> notices = new ArrayList<>();
    for (Candidate device : devices) {
      News news = Objects.requireNonNull(rooms.get(device.roomId()));
      long deliveredSeq = delivered.upTo(device.roomId(), device.userId(), device.member());
      Function<List<Message>, Optional<Digest>> digest =
          messages ->
              Digest.of(
                  messages,
                  device.userId(),
                  device.member(),
                  deliveredSeq,
                  notBefore,
                  news.addressed());
      boolean mayShow = connected.users().contains(device.userId());
      if (mayShow && digest.apply(news.fresh()).isPresent()) {
        decided.put(device.roomId(), news.look().ripeSeq());
      }
      digest
          .apply(mayShow ? news.ripe() : news.all())
          .ifPresent(
              told -> {
                metrics.push(PushHop.DECIDED, device.kind());
                notices.add(
                    new Notice(
                        device.roomId(),
                        device.userId(),
                        device.deviceId(),
                        told.newest().seq(),
                        told.since()));
              });
    }
    return notices;
  }

  /** Returns the members of rooms that have messages within the grace period. */
  private static Set<UserId> offeredTime(List<Candidate> devices, Map<RoomId, News> rooms) {
    return devices.stream()
        .filter(device -> !Objects.requireNonNull(rooms.get(device.roomId())).fresh().isEmpty())
        .map(Candidate::userId)
        .collect(Collectors.toSet());
  }

  private static Map<RoomId, Set<UserId>> members(List<Candidate> devices) {
    Map<RoomId, Set<UserId>> members = new HashMap<>();
    devices.forEach(
        device ->
            members.computeIfAbsent(device.roomId(), _ -> new HashSet<>()).add(device.userId()));
    return members;
  }
}
