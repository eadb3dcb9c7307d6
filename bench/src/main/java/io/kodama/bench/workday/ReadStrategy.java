package io.kodama.bench.workday;

/** Decides which requests a client needs to show what its user asks for. */
sealed interface ReadStrategy permits CachingReads, RefetchingReads {

  /** Makes the requests of a page load that precede the connection, apart from opening a room. */
  void loadPage(Operation operation);

  /** Fetches what may have changed while the client was not connected. */
  void catchUp(Operation operation, RoomState shown);

  /**
   * Shows a room, starting with a page.
   *
   * @param onShown called when the messages are on screen
   */
  void showRoom(Operation operation, RoomState state, Page page, Runnable onShown);

  /** Returns the page with which a room opens at its end. */
  Page newestPage(RoomState state);

  /** Returns the page with which a room opens at a message. */
  Page pageAt(RoomState state, long seq, long shownSeq);

  /** Returns the page that precedes the loaded messages. */
  Page pageBefore(long firstLoadedSeq);

  void showThread(Operation operation, RoomState state, long root);

  void showThreadList(Operation operation);

  /** Called when the server reports a change to the user's threads in a room. */
  void onThreadsChanged(RoomState state);

  /** Called for each reply in one of the user's rooms. */
  default void onReply(RoomState state, long root) {}
}
