package io.kodama.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.http.FoundPost.Match;
import io.kodama.client.http.StubServer.StubResponse;
import java.time.ZoneId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the request lines of the message API. {@link HttpWireExamplesIT} covers the request and
 * response bodies.
 */
class PostApiIT {

  private final StubServer server = new StubServer();
  private final PostApi posts = KodamaApi.at(server.uri()).as("secret").posts();

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void shouldRequestSelectedMessageRange() {
    server.respondWith(StubResponse.json(200, "{\"messages\":[],\"has_more\":false,\"rev\":3}"));

    posts.read("r", PostRange.newest());
    assertLastRequest("GET /api/v1/rooms/r/messages");
    posts.read("r", PostRange.after(5).inRoom().limit(200));
    assertLastRequest("GET /api/v1/rooms/r/messages?limit=200&after_seq=5&in_room=true");
    posts.read("r", PostRange.before(5));
    assertLastRequest("GET /api/v1/rooms/r/messages?before_seq=5");
    posts.read("r", PostRange.newest().inThread(2));
    assertLastRequest("GET /api/v1/rooms/r/messages?thread_seq=2");
    assertThat(posts.changes("r", 1, 7L, 200).rev()).isEqualTo(3);
    assertLastRequest("GET /api/v1/rooms/r/changes?after_rev=1&min_seq=7&limit=200");
  }

  @Test
  void shouldChangeMessages() {
    server.respondWith(new StubResponse(204, "", "", ""));

    posts.delete("r", 7);
    assertLastRequest("DELETE /api/v1/rooms/r/messages/7");
    posts.react("r", 7, "了解");
    assertLastRequest("PUT /api/v1/rooms/r/messages/7/reactions/%E4%BA%86%E8%A7%A3");
    posts.unreact("r", 7, "a?b");
    assertLastRequest("DELETE /api/v1/rooms/r/messages/7/reactions/a%3Fb");
    posts.pin("r", 7);
    assertLastRequest("PUT /api/v1/rooms/r/messages/7/pin");
    posts.unpin("r", 7);
    assertLastRequest("DELETE /api/v1/rooms/r/messages/7/pin");
  }

  @Test
  void shouldSearchMessagesAndReturnMatchRanges() {
    String message =
        """
        {"room_id":"r","seq":7,"message_id":"9","user_id":"1","client_id":"0b9e1a52-91a6-4f6e-8a0e-0c3d8f6c1b2a",
         "content":"🌸花見","message_type":"text","timestamp":"2026-12-01T09:00:00.000Z"%s}\
        """;
    server.respondWith(
        StubResponse.json(
            200,
            "{\"messages\":[%s,%s],\"next_cursor\":\"9\"}"
                .formatted(
                    message.formatted(",\"matches\":[[1,3],[5,6]]"), message.formatted(""))));

    FoundPage page =
        posts.search(
            PostSearch.of("花見 from:ann")
                .bestFirst()
                .in(ZoneId.of("Asia/Tokyo"))
                .limit(2)
                .after("12"));

    assertLastRequest(
        "GET /api/v1/search?q=%E8%8A%B1%E8%A6%8B%20from%3Aann&sort=best&time_zone=Asia%2FTokyo&limit=2&cursor=12");
    assertThat(page.nextCursor()).isEqualTo("9");
    assertThat(page.messages()).extracting(found -> found.message().seq()).containsExactly(7L, 7L);
    assertThat(page.messages().getFirst().matches())
        .containsExactly(new Match(1, 3), new Match(5, 6));
    assertThat(page.messages().getLast().matches()).isEmpty();

    posts.search(PostSearch.of("a"));
    assertLastRequest("GET /api/v1/search?q=a");

    SearchResults ofOlderServer = posts.searchWithCloseMatches(PostSearch.of("a").limit(2));
    assertLastRequest("GET /api/v1/search?q=a&limit=2&close=true");
    assertThat(ofOlderServer.closeMatches()).isEmpty();
    assertThat(ofOlderServer.threads()).isEmpty();
  }

  private void assertLastRequest(String target) {
    assertThat(server.requests().getLast().target()).isEqualTo(target);
  }
}
