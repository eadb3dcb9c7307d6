package io.kodama.feature.notifications.keywords;

import io.kodama.core.delivery.StateChange;
import io.kodama.core.room.KeywordMentions;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.Range;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.notifications.store.MessageConsumer;
import io.kodama.feature.notifications.store.MessageConsumer.Backlog;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Matches new and edited messages in the rooms of users who have keywords. A room's checkpoint is
 * written last, so another process repeats the work after a crash. Push notifications and email
 * wait for that checkpoint.
 */
public final class KeywordScanner {

  private static final Job ACTIVATION = Job.of("keyword-activation", Duration.ofMillis(200));
  private static final Job MATCHING =
      Job.of("keyword-matching", Duration.ofMillis(200), Job.Option.LEASED, Job.Option.THROTTLED)
          .skipping(TextKey.SKIPPED_KEYWORDS);

  private static final int ROOM_BATCH_SIZE = 200;

  /** The messages, and the changes, of one room in one run. */
  private static final int MAX_PER_ROOM = 2_000;

  private static final Duration LEASE = Duration.ofSeconds(30);

  private final ChatDatabase database;
  private final Consumer<StateChange> publisher;
  private final InstantSource clock;
  private final MessageConsumer consumer;
  private final KeywordMatcher matcher;
  private volatile boolean isActive;

  /** The {@code publisher} notifies a user's devices of changed mentions, without blocking. */
  public KeywordScanner(
      ChatDatabase database, Consumer<StateChange> publisher, InstantSource clock) {
    this.database = database;
    this.publisher = publisher;
    this.clock = clock;
    this.consumer = new MessageConsumer(database, MessageConsumer.Purpose.KEYWORDS);
    this.matcher = new KeywordMatcher(database);
  }

  /** Starts the jobs. While no user has keywords, messages do not wake them. */
  public List<ScheduledJob> start(JobRunner jobs) {
    ChangeSignal work =
        database.commitMonitor().changes(RoomChangeFeed.ROOMS).filter(() -> isActive);
    ItemGuard guard = jobs.guard(MATCHING, database);
    return List.of(
        jobs.onChange(
            ACTIVATION, database.commitMonitor().changes("keywords"), () -> activate(work)),
        jobs.poll(MATCHING, work, () -> isActive && scan(guard)));
  }

  private void activate(ChangeSignal work) {
    isActive = KeywordMatcher.hasKeywords(database);
    if (isActive) {
      work.signal();
    }
  }

  /** Returns whether another run is needed. */
  private boolean scan(ItemGuard guard) {
    List<Backlog> backlogs = consumer.listBacklogs();
    if (!backlogs.isEmpty()) {
      matcher
          .refresh(); // after the listing, so that it has every keyword set before these messages
    }
    for (int from = 0; from < backlogs.size(); from += ROOM_BATCH_SIZE) {
      List<Backlog> rooms =
          backlogs.subList(from, Math.min(backlogs.size(), from + ROOM_BATCH_SIZE));
      Instant now = clock.instant();
      Set<RoomId> leased = consumer.acquire(rooms, now, now.plus(LEASE));
      // A room that keeps failing is skipped, because its push notifications wait.
      guard.run(
          rooms.stream().filter(room -> leased.contains(room.roomId())).toList(),
          room -> "room " + room.roomId(),
          this::process,
          skipped -> consumer.advance(targets(skipped, MAX_PER_ROOM)));
    }
    return !consumer.isIdle();
  }

  /** The messages between the checkpoints and the targets. */
  private record Page(Map<RoomId, RoomHead> targets, List<Message> added, List<Message> edited) {}

  private void process(List<Backlog> rooms) {
    for (var batch : ReadBudget.batches(rooms, this::read)) {
      Page page = batch.result();
      List<KeywordMentions.Match> matches = new ArrayList<>(matcher.match(page.added(), false));
      matches.addAll(matcher.match(page.edited(), true));
      new KeywordMentions(database).apply(matches);
      matches.stream()
          .map(
              match ->
                  new StateChange(
                      match.user(), StateChange.Topic.MENTIONS, match.message().roomId()))
          .distinct()
          .forEach(publisher);
      consumer.advance(page.targets());
    }
  }

  /** If a single room exceeds the read budget, the next run continues with its remainder. */
  private Page read(List<Backlog> rooms) {
    return rooms.size() == 1
        ? ReadBudget.fit(MAX_PER_ROOM, size -> read(rooms, size))
        : read(rooms, MAX_PER_ROOM);
  }

  private Page read(List<Backlog> rooms, int size) {
    List<Range> seqs = new ArrayList<>();
    List<Range> revs = new ArrayList<>();
    Map<RoomId, Long> scanned = new HashMap<>();
    for (Backlog room : rooms) {
      RoomHead from = room.checkpoint();
      RoomHead to = target(room, size);
      scanned.put(room.roomId(), from.seq());
      if (to.seq() > from.seq()) {
        seqs.add(new Range(room.roomId(), from.seq(), to.seq()));
      }
      if (to.rev() > from.rev()) {
        revs.add(new Range(room.roomId(), from.rev(), to.rev()));
      }
    }
    return new Page(
        targets(rooms, size),
        seqs.isEmpty() ? List.of() : database.messages().read(seqs, MessageFields.CLIENT),
        database.messages().readChanged(revs).stream()
            .filter(message -> message.seq() <= scanned.getOrDefault(message.roomId(), 0L))
            .filter(
                message ->
                    message.revision().editedAt() != null || message.extras().stream() != null)
            .toList());
  }

  private static Map<RoomId, RoomHead> targets(List<Backlog> rooms, int size) {
    return rooms.stream().collect(Collectors.toMap(Backlog::roomId, room -> target(room, size)));
  }

  private static RoomHead target(Backlog room, int size) {
    return new RoomHead(
        Math.min(room.head().seq(), room.checkpoint().seq() + size),
        Math.min(room.head().rev(), room.checkpoint().rev() + size));
  }
}
