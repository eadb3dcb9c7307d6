package io.kodama.bench.workday;

import java.util.List;

/**
 * The requests of the web app, which keeps what it has received and fetches only when a version
 * differs. A page load starts without stored messages. Tests hold this class and the app to {@code
 * bench/workday-requests.json}.
 */
final class CachingReads {

  /** The number of members that a history page includes. */
  private static final int INCLUDED_MEMBERS = 100;

  /** The number of messages that a hidden room keeps. */
  private static final int RETAINED_MESSAGES = 200;

  private static final String STATE = "/users/me/state?include=";

  private final UserApi api;
  private final RoomRequests requests;
  private final List<RoomState> rooms;
  private final UserConnection connection;
  private final ProfileCache profiles;
  private final RefreshQueue soon;

  CachingReads(
      RoomRequests requests,
      List<RoomState> rooms,
      UserConnection connection,
      ProfileCache profiles,
      RefreshQueue soon) {
    this.api = requests.api();
    this.requests = requests;
    this.rooms = rooms;
    this.connection = connection;
    this.profiles = profiles;
    this.soon = soon;
  }

  /** Makes the requests of a page load that precede the connection, apart from opening a room. */
  void loadPage(Operation operation) {
    requests.listRooms(operation);
    api.send(operation, Route.STATE, STATE + "blocks,notifications,self");
    api.send(operation, Route.PROFILE_CHANGES, "/profile-changes");
  }

  /** Fetches what may have changed while the client was not connected. */
  void catchUp(Operation operation, RoomState shown) {
    requests.listRooms(operation);
    api.send(
        operation,
        Route.STATE,
        STATE
            + "blocks,groups,mentions,model,notifications,requests,saved,scheduled,self,sidebar,threads,drafts");
    profiles.fetchChanges(operation);
    verify(operation, shown);
    for (RoomState state : rooms) {
      if (state != shown && state.isLoaded() && state.missedChangesAfter != RoomState.NONE) {
        // The copy for offline reading must not keep a deleted message.
        soon.add(Route.MESSAGES, state.room.path + "/messages?" + newestPage(state).query());
        state.missedChangesAfter = RoomState.NONE;
      }
    }
  }

  /** Shows a room, starting with a page. Calls {@code onShown} when the messages are on screen. */
  void showRoom(Operation operation, RoomState state, Page page, Runnable onShown) {
    verify(operation, state);
    if (!state.isLoaded()) {
      state.firstLoadedSeq = Math.max(page.firstSeq(), state.cursor.position() - Page.SIZE + 1);
      state.profilesSeq = state.cursor.position();
      state.missedChangesAfter = RoomState.NONE;
      state.hasStalePins = false;
      requests.loadMessages(
          operation, state, page.including("members,pins,events,authors"), onShown);
      if (state.size() > INCLUDED_MEMBERS && !state.isLarge()) {
        soon.add(Route.MEMBERS, state.room.path + "/members?limit=" + RoomState.LARGE_ROOM);
      }
    } else if (isRetained(state, page.shownSeq())) {
      profiles.showAuthors(operation, state, state.profilesSeq, page.shownSeq());
      onShown.run();
    } else {
      requests.loadMessages(
          operation,
          state,
          page,
          () -> {
            profiles.showAuthors(operation, state, 0, page.shownSeq());
            onShown.run();
          });
    }
  }

  private static boolean isRetained(RoomState state, long seq) {
    return seq >= state.firstLoadedSeq && seq > state.cursor.position() - RETAINED_MESSAGES;
  }

  /**
   * Waits for the room's {@code head} frame, and fetches the changes that the client has missed.
   */
  private void verify(Operation operation, RoomState state) {
    connection.afterHead(
        operation,
        () -> {
          String path = state.room.path;
          if (state.missedChangesAfter != RoomState.NONE) {

            api.send(
                operation, Route.CHANGES, path + "/changes?after_rev=" + state.missedChangesAfter);
            state.missedChangesAfter = RoomState.NONE;
          }
          if (state.hasStalePins) {
            api.send(operation, Route.MESSAGES_WITH_PARTS, path + "/messages?limit=1&include=pins");
            state.hasStalePins = false;
          }
        });
  }

  /** Returns the page with which a room opens at its end. */
  Page newestPage(RoomState state) {
    return Page.newest(state, Page.SIZE);
  }

  /** Returns the page with which a room opens at a message. */
  Page pageAt(RoomState state, long seq, long shownSeq) {
    return Page.after(
        Math.min(seq - 1 - Page.CONTEXT_SIZE, state.cursor.position() - Page.SIZE), shownSeq);
  }

  /** Pages end at multiples of half their size, so that all clients request the same ones. */
  Page pageBefore(long firstLoadedSeq) {
    long lastSeq = firstLoadedSeq - 1;
    int step = Page.SIZE / 2;
    return Page.before(Math.ceilDiv(lastSeq, step) * step + 1, Page.SIZE, lastSeq);
  }

  void showThread(Operation operation, RoomState state, long root) {
    if (!isRetained(state, root)) {
      requests.loadThread(operation, state, root);
    }
  }

  /** Called when the server reports a change to the user's threads in a room. */
  void onThreadsChanged(RoomState state) {
    soon.add(Route.ROOM, state.room.path + "?include=threads");
  }
}
