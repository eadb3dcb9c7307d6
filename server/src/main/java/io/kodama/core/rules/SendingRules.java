package io.kodama.core.rules;

import io.kodama.core.delivery.RoomChange;
import io.kodama.core.permissions.TeamPermission;
import io.kodama.core.rules.RoomFacts.UserFacts;
import io.kodama.core.rules.SendingRuleStore.Version;
import io.kodama.model.Mentions;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ChangeLogReader;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.version.ClusterVersions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * This process's copy of the sending rules, shared by the WebSocket and HTTP. It holds only rooms
 * that have a rule. Thread-safe; only {@link #start} and the load and refresh methods block.
 *
 * <p>A poll reads one version number and loads only what changed. While the database is
 * unavailable, the last known rules apply. If any room has slow mode, the poll also reads the
 * messages that other nodes accepted there.
 */
public final class SendingRules implements AutoCloseable {
  private static final Job JOB = Job.delayed("sending-rules", Duration.ofMillis(500));

  private static final Set<TeamPermission> ALL_PERMISSIONS = Set.of(TeamPermission.values());

  private final SendingRuleStore store;
  private final Map<RoomId, RoomRules> rooms = new ConcurrentHashMap<>();
  private final SlowModeTracker slowMode = new SlowModeTracker();
  private final RecentMessages recent = new RecentMessages();
  private volatile BlockedWords words = BlockedWords.NONE;
  private volatile List<String> largeGroups = List.of();
  private volatile boolean storeAvailable = true;
  private volatile Set<String> backendTypes = Set.of();
  private volatile @Nullable MessageCheck check;

  // Guarded by this.
  private Version loaded = new Version(0, 0, List.of());
  private boolean slowModeUsed;
  private final ChangeLogReader posts;

  public SendingRules(SendingRuleStore store) {
    this.store = store;
    this.posts = new ChangeLogReader(store.database(), List.of("slow_mode_posts"));
  }

  /** Loads the rules and starts polling. Call before this process accepts messages. */
  public void start(JobRunner jobs) {
    poll();
    jobs.onChange(JOB, store.database().commitMonitor().changes("sending_rules"), this::poll);
  }

  /** Applies the settings. Call before this process accepts messages. */
  public void configure(BackendSettings backend, EgressPolicy egress) {
    backendTypes = Set.copyOf(backend.messageTypes());
    store.database().useNoticeTypes(backendTypes);
    check = backend.check().isPresent() ? new MessageCheck(store, backend, egress) : null;
  }

  /** Returns null if no check is configured, or if the room is known not to be managed. */
  public @Nullable MessageCheck checkFor(RoomId room) {
    MessageCheck current = check;
    return current != null && current.mayApplyTo(room) ? current : null;
  }

  /**
   * Returns a managed room of both users: the preferred one, or else the newest. Returns empty
   * without a query if no check is configured.
   */
  public Optional<RoomId> findCheckedRoom(UserId one, UserId other, @Nullable RoomId preferred) {
    return check == null ? Optional.empty() : store.findSharedManagedRoom(one, other, preferred);
  }

  /** Runs a query. */
  public boolean isManaged(RoomId room) {
    return store.findManaged(room).orElse(false);
  }

  /** Closes the connections of the check. */
  @Override
  public void close() {
    MessageCheck current = check;
    if (current != null) {
      current.close();
    }
  }

  /** Returns the message types that only the backend may send and change. */
  public Set<String> backendTypes() {
    return backendTypes;
  }

  /** Returns true if only the backend may send and change messages of this type. */
  public boolean isBackendType(@Nullable String type) {
    return type != null && backendTypes.contains(type);
  }

  private RoomRules of(RoomId room) {
    return rooms.getOrDefault(room, RoomRules.NONE);
  }

  /** Returns the facts for a member's message or typing indicator, from memory. */
  public RoomFacts factsForSending(RoomId room, UserId member, boolean archived, boolean webhook) {
    RoomRules rules = of(room);
    ActingAs role = rules.admins().contains(member) ? ActingAs.ADMIN : ActingAs.USER;
    return new RoomFacts(
        null, archived, rules, webhook ? ActingAs.INCOMING_WEBHOOK : role, UserFacts.NONE, words);
  }

  /** Returns facts with which only the texts of an action can break a rule. */
  public RoomFacts factsForTexts() {
    return new RoomFacts(
        null,
        false,
        false,
        false,
        RoomRules.NONE,
        ActingAs.OWNER,
        UserFacts.NONE,
        words,
        ALL_PERMISSIONS);
  }

  /**
   * Returns the facts for any action. It runs one query if a rule of the action is about users.
   *
   * @param room null if the action creates it
   */
  public RoomFacts loadFacts(@Nullable Room room, UserId user, ActingAs actor, RoomAction action) {
    UserFacts users =
        RoomPolicy.needsUserFacts(action, actor, room != null && room.membersManage())
            ? store.findUserFacts(room == null ? null : room.roomId(), user, action.addedUsers())
            : UserFacts.NONE;
    if (room == null) {
      return new RoomFacts(null, false, RoomRules.NONE, actor, users, words);
    }
    RoomRules rules =
        new RoomRules(
            of(room.roomId()).blocked(),
            Duration.ofSeconds(room.slowModeSeconds()),
            room.postsFrom(),
            Set.of());
    return new RoomFacts(
        room.type(),
        room.archived(),
        room.managed(),
        room.membersManage(),
        rules,
        actor,
        users,
        words,
        Set.of());
  }

  /** Reads a membership, and counts the member's last stored message for slow mode. */
  public Optional<SendingRuleStore.Sender> loadSender(RoomId room, UserId user) {
    return loadSender(room, user, false);
  }

  /**
   * With {@code outsider}, the caller has authorized a non-member and called {@code
   * RoomStore.admitOutsider}.
   */
  public Optional<SendingRuleStore.Sender> loadSender(RoomId room, UserId user, boolean outsider) {
    Optional<SendingRuleStore.Sender> sender = store.findSender(room, user, outsider);
    sender.map(SendingRuleStore.Sender::lastPost).ifPresent(slowMode::record);
    MessageCheck current = check;
    if (current != null && sender.isPresent()) {
      current.cacheManaged(room, sender.get().managed());
    }
    return sender;
  }

  /** Returns false if a text cannot exceed the mention limit, and so needs no query. */
  public boolean mayMentionTooMany(String content) {
    return Mentions.mayMentionAll(content)
        || Mentions.mayMentionHere(content)
        || Mentions.mayMentionAny(content, largeGroups);
  }

  public SlowModeTracker slowMode() {
    return slowMode;
  }

  public RecentMessages recentMessages() {
    return recent;
  }

  public SendingRuleStore store() {
    return store;
  }

  public ClusterVersions versions() {
    return store.database().versions();
  }

  /** Returns false if the last poll failed. */
  public boolean isStoreAvailable() {
    return storeAvailable;
  }

  /** Counts a delivered message for slow mode, without waiting for the next poll. */
  public void onStored(Message message) {
    if (!of(message.roomId()).slowMode().isZero()) {
      slowMode.record(new SlowModeTracker.Post(MessageKey.of(message), message.timestamp()));
    }
  }

  /** Applies a change that this process has just committed. If that fails, the next poll does. */
  public void refresh() {
    try {
      poll();
    } catch (StoreUnavailableException e) {
      store
          .database()
          .commitMonitor()
          .changes("sending_rules")
          .signal(); // the job retries, and reports a failure
    }
  }

  /** Refreshes the rules if one of these committed changes may affect them. */
  public void refreshFor(List<RoomChange> changes) {
    if (changes.stream().anyMatch(this::mayAffectRules)) {
      refresh();
    }
  }

  private boolean mayAffectRules(RoomChange change) {
    return change instanceof RoomChange.Updated(Room room, _)
        ? room.slowModeSeconds() != of(room.roomId()).slowMode().toSeconds()
            || room.postsFrom() != of(room.roomId()).postsFrom()
        : rooms.containsKey(change.roomId());
  }

  private synchronized void poll() {
    try {
      Version current = store.findVersion();
      if (current.rules() != loaded.rules()) {
        // A failover to an asynchronous standby can lose changes.
        loadRooms(current.rules() < loaded.rules() ? 0 : loaded.rules());
      }
      if (current.words() != loaded.words()) {
        words = new BlockedWords(store.findBlockedWords());
      }
      loaded = current;
      largeGroups = current.largeGroups();
      if (slowModeUsed) {
        posts.read(this::loadPosts);
      }
      storeAvailable = true;
    } catch (StoreUnavailableException e) {
      storeAvailable = false;
      throw e;
    }
  }

  private void loadRooms(long afterVersion) {
    Map<RoomId, RoomRules> changed = store.listChangedAfter(afterVersion);
    if (afterVersion == 0) {
      rooms.keySet().retainAll(changed.keySet());
    }
    changed.forEach(
        (room, rules) -> {
          if (rules.equals(RoomRules.NONE)) {
            rooms.remove(room);
          } else {
            rooms.put(room, rules);
          }
        });
    slowModeUsed = rooms.values().stream().anyMatch(rules -> !rules.slowMode().isZero());
  }

  private void loadPosts(ChangeLogReader.Batch changes) {
    if (changes.isReset()) {
      store.listLatestPosts().forEach(slowMode::record);
    } else if (!changes.entries().isEmpty()) {
      store.findPosts(changes.entries()).forEach(slowMode::record);
    }
  }
}
