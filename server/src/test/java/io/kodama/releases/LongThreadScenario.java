package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The part of a {@link ReleaseScenario} with a thread that has enough replies and followers for the
 * server to store them in blocks, and to postpone the followers' unread counts.
 */
record LongThreadScenario(ReleaseScenario scene, ArchiveDatabase database) {

  private static final String AUTHOR = "host";
  private static final String READER = "follower";
  private static final String ROOM = "long thread room";
  private static final int OTHER_FOLLOWERS = 16;

  /** The first 32 replies fill a block, and the others are in none. */
  private static final int REPLIES = 35;

  void run() {
    List.of(AUTHOR, READER).forEach(scene::signUpUnlisted);
    String room = scene.room(AUTHOR, "channel", "questions", READER);
    scene.store(ROOM, room);
    String root = scene.post(AUTHOR, room, Map.of("content", "Ask me anything"));
    scene.call(READER, "PUT", root + "/follow", null);
    List<?> users =
        IntStream.range(0, OTHER_FOLLOWERS)
            .mapToObj(i -> Map.of("username", "listener-" + i))
            .toList();
    for (String user :
        scene.admin("POST", "/users", Map.of("users", users)).body().findValuesAsText("user_id")) {
      scene.callFor(user, "POST", "/rooms/" + room + "/join", null);
      scene.callFor(user, "PUT", root + "/follow", null);
    }
    for (int i = 1; i <= REPLIES; i++) {
      scene.post(AUTHOR, room, Map.of("content", "Answer " + i, "thread_seq", 1));
    }
    scene.call(READER, "POST", root + "/thread/read", Map.of("seq", 6));
    database.awaitRow("outdated_threads");
    scene.view(READER, "/threads", "/rooms/" + room, root);
  }

  static void verify(UpgradedServer server) throws SQLException {
    int unread = REPLIES - 5;
    assertThat(unreadReplies(server)).isEqualTo(unread);
    String packedReply = "/rooms/" + server.stored(ROOM) + "/messages/10";
    server.call(AUTHOR, "DELETE", packedReply, null).requireSuccess();
    await().atMost(ExternalServices.TIMEOUT).until(() -> unreadReplies(server) == unread - 1);
    assertThat(server.database().value("SELECT cardinality(follower_ids) FROM large_threads"))
        .isEqualTo(Integer.toString(OTHER_FOLLOWERS + 2));
  }

  private static int unreadReplies(UpgradedServer server) {
    return server.get(READER, "/threads").requiredAt("/threads/0/unread").asInt();
  }
}
