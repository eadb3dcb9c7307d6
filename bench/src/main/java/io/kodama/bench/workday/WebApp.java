package io.kodama.bench.workday;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.bench.history.TextGenerator;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * One user's browser tab: the requests that the web app makes for each action and in response to
 * frames. The tab has been open for hours, so the user has visited every room before.
 *
 * <p>Update this class when the web app's requests change.
 */
final class WebApp implements UserConnection.Listener {

  /** The time from the first key press to sending a post. It is not part of the latency. */
  static final Duration TYPING_TIME = Duration.ofSeconds(2);

  private static final double REPLY_SHARE = 0.18;

  private static final int FIRST_PAGE_SIZE = 50;
  private static final int PAGE_SIZE = 100;
  private static final int CONTEXT_SIZE = 25;
  private static final int RENDERED_ROWS = 25;
  private static final int THREAD_PAGE_SIZE = 50;

  /** Up to this size, every open reloads the members, and their presence is watched. */
  private static final int SMALL_ROOM = 50;

  /** Above this size, only the first 100 members are loaded. */
  private static final int LARGE_ROOM = 500;

  /** Above this size, every open reloads the membership events. */
  private static final int HUGE_ROOM = 1000;

  private static final String THREADS = "/threads?limit=" + THREAD_PAGE_SIZE;
  private static final List<String> REACTIONS = List.of("👍", "🎉", "👀", "🙏");
  private static final TextGenerator WORDS = new TextGenerator();

  private final Simulation simulation;
  private final int user;
  private final List<RoomState> rooms;
  private final boolean hasMoreThreads;
  private final UserApi api;
  private final UserConnection connection;
  private final RefreshQueue soon;
  private final ProfileCache profiles;
  private final List<Operation> reconnects = new ArrayList<>();

  /** The paths of the threads that this tab has reported as read. */
  private final Set<String> readThreads = new HashSet<>();

  private RoomState shown;
  private long firstLoadedSeq;
  private boolean wasOnline;
  private Runnable onFirstWelcome = () -> {};

  WebApp(
      Simulation simulation,
      int user,
      List<RoomState> rooms,
      int followedThreads,
      SplittableRandom random) {
    this.simulation = simulation;
    this.user = user;
    this.rooms = List.copyOf(rooms);
    this.hasMoreThreads = followedThreads > THREAD_PAGE_SIZE;
    this.api = new UserApi(simulation, simulation.team.users().get(user).accessToken());
    this.connection = new UserConnection(simulation, user, this.rooms, this);
    this.soon = new RefreshQueue(simulation, api, random);
    this.profiles = new ProfileCache(simulation, api, this.rooms);
    this.shown = anyOf(rooms, random);
    this.firstLoadedSeq = newestPageStart(shown);
  }

  /** Returns the rooms by slot. */
  List<RoomState> rooms() {
    return rooms;
  }

  RoomState everyone() {
    return rooms.getFirst();
  }

  void connect(Runnable onConnected) {
    onFirstWelcome = onConnected;
    connection.connect();
  }

  /**
   * Starts an action. It is recorded when its last response has arrived.
   *
   * @param phase the phase in which the action was due, which may have ended by now
   */
  void perform(Action action, long dueNanos, Measurements phase, SplittableRandom random) {
    long typingNanos = action == Action.POST ? TYPING_TIME.toNanos() : 0;
    Operation operation = new Operation(action, dueNanos + typingNanos, phase, simulation.running);
    switch (action) {
      case OPEN_ROOM -> openRoom(operation, anyOf(rooms, random));
      case READ_ANNOUNCEMENT -> openRoom(operation, everyone());
      case SCROLL_BACK -> scrollBack(operation, random);
      case LIST_ROOMS -> listRooms(operation);
      case POST -> typeAndPost(operation, random);
      case LIST_THREADS -> api.send(operation, Route.THREADS, THREADS);
      case OPEN_THREAD -> openThread(operation, random);
      case FOLLOW_PERMALINK -> followPermalink(operation, random);
      case RECONNECT -> reconnect(operation);
      case REACT -> react(operation, random);
      case SEARCH -> search(operation, random);
      case FIND_USER -> findUser(operation, random);
      case NOTHING, BACKGROUND -> {}
    }
    operation.endStep();
  }

  /** Posts to the channel with all users. */
  void announce(long dueNanos) {
    Operation operation = simulation.begin(Action.POST, dueNanos);
    connection.post(simulation.ledger.register(everyone().room, user, 0, operation));
    operation.endStep();
  }

  private static <T> T anyOf(List<T> items, SplittableRandom random) {
    return items.get(random.nextInt(items.size()));
  }

  private static long newestPageStart(RoomState state) {
    return Math.max(1, state.cursor.position() - FIRST_PAGE_SIZE + 1);
  }

  /** Opens a room at its first unread message, or else at its end. */
  private void openRoom(Operation operation, RoomState state) {
    boolean hasUnread = state.newestSeq > state.readSeq;
    long afterSeq = Math.max(0, state.readSeq - CONTEXT_SIZE);
    String query = hasUnread ? pageAfter(afterSeq) : "limit=" + FIRST_PAGE_SIZE;
    // The authors of the newest messages stay cached until a reconnect.
    boolean needsAuthors = state.stale;
    firstLoadedSeq = hasUnread ? afterSeq + 1 : newestPageStart(state);
    show(
        operation,
        state,
        query,
        state.newestSeq,
        () -> {
          connection.markRead(state, operation);
          if (needsAuthors) {
            showAuthors(operation, state, state.newestSeq);
          }
        });
  }

  private static String pageAfter(long seq) {
    return "after_seq=" + seq + "&limit=" + PAGE_SIZE;
  }

  private void followPermalink(Operation operation, SplittableRandom random) {
    RoomState state = anyOf(rooms, random);
    long seq = TeamRoom.rootSeq(random.nextInt(state.room.stored.threads())) + 1;
    long afterSeq = Math.max(0, seq - 1 - CONTEXT_SIZE);
    firstLoadedSeq = afterSeq + 1;
    show(
        operation,
        state,
        pageAfter(afterSeq),
        seq,
        () -> {
          long lastRendered = seq + RENDERED_ROWS / 2;
          showAuthors(operation, state, lastRendered);
          if (lastRendered >= state.newestSeq) {
            connection.markRead(state, operation);
          }
        });
  }

  /** Switches to a room and loads one page of its messages. */
  private void show(
      Operation operation, RoomState state, String query, long targetSeq, Runnable onLoaded) {
    boolean stale = state.stale;
    state.stale = false;
    shown = state;
    connection.focus(state);
    loadMessages(
        operation,
        state,
        query,
        // The first page of a room with many unread messages does not reach the newest one.
        Math.min(targetSeq, firstLoadedSeq + PAGE_SIZE - 1),
        () -> {
          if (stale || state.size() > HUGE_ROOM) {
            loadEvents(operation, state);
          }
          onLoaded.run();
        });
    if (stale || state.size() <= SMALL_ROOM) {
      loadMembers(operation, state);
    }
    if (stale) {
      loadPins(operation, state);
    }
  }

  /** Scrolls back in the shown room. If that is fully loaded, uses a room with a longer history. */
  private void scrollBack(Operation operation, SplittableRandom random) {
    RoomState state = shown;
    long beforeSeq = firstLoadedSeq;
    if (beforeSeq > 1) {
      firstLoadedSeq = Math.max(1, beforeSeq - PAGE_SIZE);
    } else {
      List<RoomState> longer = rooms.stream().filter(room -> newestPageStart(room) > 1).toList();
      state = longer.isEmpty() ? everyone() : anyOf(longer, random);
      beforeSeq = Math.max(2, newestPageStart(state));
    }
    RoomState scrolled = state;
    long lastSeq = beforeSeq - 1;
    loadMessages(
        operation,
        scrolled,
        "before_seq=" + beforeSeq + "&limit=" + PAGE_SIZE,
        lastSeq,
        () -> showAuthors(operation, scrolled, lastSeq));
  }

  private void loadMessages(
      Operation operation, RoomState state, String query, long expectedSeq, Runnable onLoaded) {
    api.send(
        operation,
        Route.MESSAGES,
        state.room.path + "/messages?" + query,
        "",
        body -> isCorrectPage(body.path("messages"), state.room.stored, expectedSeq),
        reply -> onLoaded.run());
  }

  /** Checks that a page is in order, has the stored texts, and contains the expected message. */
  private boolean isCorrectPage(JsonNode messages, TeamRoom room, long expectedSeq) {
    long previous = 0;
    boolean found = false;
    for (JsonNode message : messages) {
      long seq = message.path("seq").asLong();
      String content = message.path("content").asText();
      if (seq <= previous
          || (seq <= room.history() && !content.equals(simulation.team.text(room.number(), seq)))) {
        return false;
      }
      found |= seq == expectedSeq;
      previous = seq;
    }
    return found;
  }

  /** Fetches the unknown authors of the rows up to a message. Only large rooms have any. */
  private void showAuthors(Operation operation, RoomState state, long lastSeq) {
    if (state.size() > LARGE_ROOM) {
      TeamRoom room = state.room.stored;
      long last = Math.min(lastSeq, room.history());
      profiles.show(
          operation,
          LongStream.rangeClosed(Math.max(1, last - RENDERED_ROWS + 1), last)
              .mapToInt(room::author));
    }
  }

  private void loadMembers(Operation operation, RoomState state) {
    int limit = state.size() > LARGE_ROOM ? 100 : LARGE_ROOM;
    api.send(
        operation,
        Route.MEMBERS,
        state.room.path + "/members?limit=" + limit,
        body -> body.path("members").size() == Math.min(limit, state.size()));
  }

  private void loadPins(Operation operation, RoomState state) {
    api.send(operation, Route.PINS, state.room.path + "/pins");
  }

  private void loadEvents(Operation operation, RoomState state) {
    api.send(operation, Route.EVENTS, state.room.path + "/events?limit=100");
  }

  private void listRooms(Operation operation) {
    api.send(operation, Route.ROOMS, "/rooms", body -> body.path("rooms").size() == rooms.size());
  }

  /** Posts to the shown room, or to another one if the channel with all users is shown. */
  private void typeAndPost(Operation operation, SplittableRandom random) {
    RoomState other = anyOf(rooms.subList(1, rooms.size()), random);
    RoomState state = shown == everyone() ? other : shown;
    boolean isReply = random.nextDouble() < REPLY_SHARE;
    // A thread has two replies on average, as in the stored history.
    boolean startsThread = random.nextBoolean();
    connection.typing(state, true);
    operation.beginStep();
    simulation.runAt(
        operation.dueNanos(),
        () -> {
          LiveRoom room = state.room;
          if (isReply) {
            room.newestThread = startsThread ? state.newestSeq : room.newestThread;
            room.followers(room.newestThread).add(user);
          }
          long thread = isReply ? room.newestThread : 0;
          connection.post(simulation.ledger.register(room, user, thread, operation));
          connection.typing(state, false);
          operation.endStep();
        });
  }

  /** Opens one of the threads on the shown room's newest page. */
  private void openThread(Operation operation, SplittableRandom random) {
    RoomState state = shown;
    TeamRoom room = state.room.stored;
    int recent = Math.min(room.threads(), FIRST_PAGE_SIZE / TeamRoom.BLOCK_SIZE);
    long root = TeamRoom.rootSeq(room.threads() - 1 - random.nextInt(recent));
    long lastReply = root - TeamRoom.ROOT + TeamRoom.LAST_REPLY;
    boolean follows = room.followers(root).contains(user);
    String rootPath = state.room.path + "/messages/" + root;
    loadMessages(
        operation,
        state,
        (follows ? "around_seq=" + lastReply + "&" : "")
            + ("thread_seq=" + root + "&limit=" + PAGE_SIZE),
        lastReply,
        () -> {
          api.send(operation, Route.MESSAGE, rootPath, body -> body.has("replies"));
          if (!follows && readThreads.add(rootPath)) {
            markThreadRead(state, rootPath + "/thread/read", lastReply);
          }
        });
  }

  private void markThreadRead(RoomState state, String path, long seq) {
    String json = "{\"seq\":" + seq + "}";
    soon.add(
        path,
        operation ->
            api.send(
                operation,
                Route.THREAD_READ,
                path,
                json,
                body -> true,
                reply -> refreshThreads(state)));
  }

  private void refreshThreads(RoomState state) {
    soon.add(Route.THREADS, THREADS);
    soon.add(Route.ROOM, state.room.path);
  }

  private void react(Operation operation, SplittableRandom random) {
    String reaction = encode(anyOf(REACTIONS, random));
    long seq = shown.newestSeq - random.nextInt(3);
    api.send(
        operation, Route.REACTION, shown.room.path + "/messages/" + seq + "/reactions/" + reaction);
  }

  private void search(Operation operation, SplittableRandom random) {
    String query = encode(WORDS.word(random.nextDouble()));
    api.send(
        operation,
        Route.SEARCH,
        "/search?q=" + query + "&sort=newest&time_zone=Asia%2FTokyo&limit=30",
        "",
        body -> true,
        reply ->
            profiles.show(
                operation,
                reply
                    .json()
                    .path("messages")
                    .valueStream()
                    .mapToInt(hit -> simulation.team.userNumber(hit.path("user_id").asText()))));
    api.send(operation, Route.USERS, "/users?query=" + query + "&limit=20");
    api.send(operation, Route.CHANNELS, "/channels?query=" + query);
  }

  private void findUser(Operation operation, SplittableRandom random) {
    String name = Team.displayName(random.nextInt(simulation.users.size()));
    api.send(
        operation,
        Route.USERS,
        "/users?query=" + encode(name.substring(0, 3)) + "&limit=30",
        body -> !body.path("users").isEmpty());
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private void reconnect(Operation operation) {
    operation.beginStep();
    reconnects.add(operation);
    connection.reconnect();
  }

  @Override
  public void onWelcome() {
    connection.focus(shown);
    connection.watchPresence(
        rooms.stream()
            .filter(state -> state.size() <= SMALL_ROOM)
            .flatMap(state -> state.room.stored.members().stream())
            .filter(member -> member != user)
            .distinct()
            .map(member -> '"' + simulation.team.users().get(member).userId() + '"')
            .collect(Collectors.joining(",")));
    if (!wasOnline) {
      wasOnline = true;
      onFirstWelcome.run();
      return;
    }
    if (reconnects.isEmpty()) {
      reconnects.add(simulation.begin(Action.BACKGROUND, System.nanoTime()));
    }
    for (Operation operation : reconnects) {
      catchUp(operation);
      operation.endStep();
    }
    reconnects.clear();
  }

  /** Refetches what may have changed while the connection was down. */
  private void catchUp(Operation operation) {
    for (RoomState state : rooms) {
      state.stale = state != shown;
      state.seenThread = 0;
    }
    profiles.clear();
    listRooms(operation);
    api.send(operation, Route.SELF, "/users/me");
    api.send(operation, Route.NOTIFICATION_SETTINGS, "/users/me/notifications");
    if (simulation.sidebarAccepted) {
      api.send(operation, Route.SIDEBAR, "/users/me/sidebar");
    }
    loadMembers(operation, shown);
    loadPins(operation, shown);
    loadEvents(operation, shown);
    showAuthors(operation, shown, shown.newestSeq);
    soon.add(Route.THREADS, THREADS);
    soon.add(Route.MENTIONS, "/mentions?limit=50");
    soon.add(Route.SAVED, "/saved?limit=200");
  }

  @Override
  public void onPost(RoomState state, Post post) {
    if (post.threadSeq != 0) {
      if (!simulation.focusAccepted) {
        onReplyFromOlderServer(state, post.threadSeq);
      }
      return;
    }
    if (state == shown || post.author == user) {
      connection.markRead(state, null);
    }
    if (state == everyone() && state == shown && post.author != user) {
      // The timeline shows the author's name. The sidebar does not load it in a large room.
      Operation operation = simulation.begin(Action.BACKGROUND, System.nanoTime());
      profiles.show(operation, IntStream.of(post.author));
      operation.endStep();
    }
  }

  /**
   * A server without {@code focus} sends no {@code state} frame to a thread's followers. Its web
   * app has no follower data for a new thread, so it refetches the list.
   */
  private void onReplyFromOlderServer(RoomState state, long thread) {
    boolean isNew = state.seenThread != thread;
    state.seenThread = thread;
    if (state.room.followers(thread).contains(user) || (isNew && hasMoreThreads)) {
      refreshThreads(state);
    } else if (isNew) {
      soon.add(Route.THREADS, THREADS);
    }
  }

  @Override
  public void onThreadsChanged(RoomState state) {
    rooms.forEach(room -> room.seenThread = 0);
    refreshThreads(state);
  }
}
