package io.kodama.bench.workday;

import com.fasterxml.jackson.databind.JsonNode;

/** The requests for rooms and messages that every kind of client makes, with their checks. */
record RoomRequests(UserApi api, Team team, int user) {

  void listRooms(Operation operation) {
    api.send(
        operation,
        Route.ROOMS,
        "/rooms",
        body -> body.path("rooms").size() == RoomLayout.ROOMS_PER_USER);
  }

  void loadMessages(Operation operation, RoomState state, Page page, Runnable onLoaded) {
    api.send(
        operation,
        page.query().contains("include=") ? Route.MESSAGES_WITH_PARTS : Route.MESSAGES,
        state.room.path + "/messages?" + page.query(),
        "",
        body -> isCorrect(body.path("messages"), state.room.stored, page.shownSeq()),
        reply -> onLoaded.run());
  }

  /** Loads the replies and then the root of a stored thread. */
  void loadThread(Operation operation, RoomState state, long root) {
    long lastReply = TeamRoom.lastReplySeq(root);
    String query =
        (follows(state, root) ? "around_seq=" + lastReply + "&" : "")
            + ("thread_seq=" + root + "&limit=" + Page.SIZE);
    String rootPath = state.room.path + "/messages/" + root;
    loadMessages(
        operation,
        state,
        new Page(query, root, lastReply),
        () -> api.send(operation, Route.MESSAGE, rootPath, body -> body.has("replies")));
  }

  boolean follows(RoomState state, long root) {
    return state.room.followers(root).contains(user);
  }

  /** Checks that a page is in order, has the stored texts, and contains the expected message. */
  private boolean isCorrect(JsonNode messages, TeamRoom room, long expectedSeq) {
    long previous = 0;
    boolean found = false;
    for (JsonNode message : messages) {
      long seq = message.path("seq").asLong();
      String content = message.path("content").asText();
      if (seq <= previous
          || (seq <= room.history() && !content.equals(team.text(room.number(), seq)))) {
        return false;
      }
      found |= seq == expectedSeq;
      previous = seq;
    }
    return found;
  }
}
