package io.kodama.bench.workday;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The requests of a client that caches no messages, such as the web app of 0.3.0. */
final class RefetchingReads implements ReadStrategy {

  /** Above this size, every open reloads the membership events. */
  private static final int HUGE_ROOM = 1000;

  private static final String THREADS = "/threads?limit=50";

  private final UserApi api;
  private final RoomRequests requests;
  private final List<RoomState> rooms;
  private final ProfileCache profiles;
  private final RefreshQueue soon;

  /** The paths of the threads that this client has reported as read. */
  private final Set<String> readThreads = new HashSet<>();

  RefetchingReads(
      RoomRequests requests, List<RoomState> rooms, ProfileCache profiles, RefreshQueue soon) {
    this.api = requests.api();
    this.requests = requests;
    this.rooms = rooms;
    this.profiles = profiles;
    this.soon = soon;
  }

  @Override
  public void loadPage(Operation operation) {
    requests.listRooms(operation);
    api.send(operation, Route.SELF, "/users/me");
    api.send(operation, Route.NOTIFICATION_SETTINGS, "/users/me/notifications");
  }

  @Override
  public void catchUp(Operation operation, RoomState shown) {
    rooms.forEach(state -> state.stale = state != shown);
    profiles.clear();
    loadPage(operation);
    if (api.simulation().accepts("sidebar")) {
      api.send(operation, Route.SIDEBAR, "/users/me/sidebar");
    }
    loadMembers(operation, shown);
    loadPins(operation, shown);
    loadEvents(operation, shown);
    profiles.showAuthors(operation, shown, 0, shown.newestSeq);
    soon.add(Route.THREADS, THREADS);
    soon.add(Route.MENTIONS, "/mentions?limit=50");
    soon.add(Route.SAVED, "/saved?limit=200");
  }

  @Override
  public void showRoom(Operation operation, RoomState state, Page page, Runnable onShown) {
    boolean stale = state.stale;
    // The authors of the newest messages stay cached until a reconnect.
    boolean needsAuthors = stale || page.shownSeq() < state.newestSeq;
    state.stale = false;
    requests.loadMessages(
        operation,
        state,
        page,
        () -> {
          if (stale || state.size() > HUGE_ROOM) {
            loadEvents(operation, state);
          }
          if (needsAuthors) {
            profiles.showAuthors(operation, state, 0, page.shownSeq());
          }
          onShown.run();
        });
    if (stale || state.isSmall()) {
      loadMembers(operation, state);
    }
    if (stale) {
      loadPins(operation, state);
    }
  }

  private void loadMembers(Operation operation, RoomState state) {
    int limit = state.isLarge() ? 100 : RoomState.LARGE_ROOM;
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

  @Override
  public Page newestPage(RoomState state) {
    return Page.newest(state, Page.FIRST_SIZE);
  }

  @Override
  public Page pageAt(RoomState state, long seq, long shownSeq) {
    return Page.after(seq - 1 - Page.CONTEXT_SIZE, shownSeq);
  }

  @Override
  public Page pageBefore(long firstLoadedSeq) {
    return Page.before(firstLoadedSeq, Page.SIZE, firstLoadedSeq - 1);
  }

  @Override
  public void showThread(Operation operation, RoomState state, long root) {
    requests.loadThread(operation, state, root);
    String path = state.room.path + "/messages/" + root + "/thread/read";
    if (!requests.follows(state, root) && readThreads.add(path)) {
      String json = "{\"seq\":" + TeamRoom.lastReplySeq(root) + "}";
      soon.add(
          path,
          background ->
              api.send(
                  background,
                  Route.THREAD_READ,
                  path,
                  json,
                  body -> true,
                  reply -> onThreadsChanged(state)));
    }
  }

  @Override
  public void showThreadList(Operation operation) {
    api.send(operation, Route.THREADS, THREADS);
  }

  @Override
  public void onThreadsChanged(RoomState state) {
    soon.add(Route.THREADS, THREADS);
    soon.add(Route.ROOM, state.room.path);
  }

  /** A server without {@code focus} sends no {@code state} frame to a thread's followers. */
  @Override
  public void onReply(RoomState state, long root) {
    if (!api.simulation().accepts("focus") && requests.follows(state, root)) {
      onThreadsChanged(state);
    }
  }
}
