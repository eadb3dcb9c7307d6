package io.kodama.feature.slack.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.model.DraftBuilder;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HistoryMethodsIT extends ChatFixture {
  private static final String HISTORY = "conversations.history";
  private static final String REPLIES = "conversations.replies";

  /** Returns the texts of each page. A message is posted after each one. */
  private List<String> pages(String method, Object... arguments) {
    List<String> pages = new ArrayList<>();
    String cursor = "";
    do {
      JsonNode page =
          ok(method, Stream.concat(Stream.of("cursor", cursor), Stream.of(arguments)).toArray());
      pages.add(String.join("", texts(page)));
      cursor = page.requiredAt("/response_metadata/next_cursor").asText();
      assertThat(page.required("has_more").asBoolean()).isEqualTo(!cursor.isEmpty());
      post("text", "n");
    } while (!cursor.isEmpty());
    return pages;
  }

  private List<String> postNumbers(int count) {
    return IntStream.range(0, count).mapToObj(i -> post("text", i)).toList();
  }

  @Test
  void shouldPageWithoutGapsOrRepeats() {
    List<String> ts = postNumbers(8);
    List.of(0, 4).forEach(i -> ok("chat.delete", "ts", ts.get(i)));

    assertThat(pages(HISTORY, "limit", 3)).containsExactly("765", "321");
    assertThat(pages(HISTORY, "limit", 4, "oldest", ts.get(1))).containsExactly("6532", "nnn7");
    assertThat(pages(HISTORY, "limit", 2, "oldest", ts.get(1), "latest", ts.get(6)))
        .containsExactly("53", "2");
  }

  @Test
  void shouldBoundByMessage() {
    String ts = postNumbers(3).get(1);

    assertThat(texts(ok(HISTORY, "latest", ts))).containsExactly("0");
    assertThat(texts(ok(HISTORY, "oldest", ts))).containsExactly("2");
    assertThat(texts(ok(HISTORY, "latest", ts, "inclusive", 1, "limit", 1))).containsExactly("1");
    assertThat(texts(ok(HISTORY, "oldest", ts, "inclusive", true, "limit", 1)))
        .containsExactly("1");
    assertThat(texts(ok(HISTORY, "oldest", 0, "limit", 1))).containsExactly("2");
    assertThat(
            texts(
                ok(
                    HISTORY,
                    "oldest",
                    new BigDecimal(newest().required("ts").asText())
                        .add(new BigDecimal("0.000001"))
                        .toPlainString())))
        .isEmpty();
    assertThat(error(HISTORY, "oldest", "soon")).isEqualTo("invalid_ts_oldest");
    assertThat(error(HISTORY, "cursor", "YWJj")).isEqualTo("invalid_cursor");
  }

  @Test
  void shouldBoundByTime() {
    long start = ApiFixture.now().getEpochSecond() - 3_600;
    api.messages.append(
        IntStream.range(0, 9)
            .mapToObj(
                i ->
                    new DraftBuilder(
                            room,
                            ann.userId(),
                            "" + i,
                            Instant.ofEpochSecond(start + i, 500_000_000))
                        .build())
            .toList());

    assertThat(texts(ok(HISTORY, "oldest", start + 2, "latest", (start + 4) + ".7")))
        .containsExactly("4", "3", "2");
    assertThat(texts(ok(HISTORY, "latest", start))).isEmpty();
    assertThat(texts(ok(HISTORY, "oldest", start + 9))).isEmpty();
  }

  @Test
  void shouldListRepliesInThreadAndBroadcastsAlsoInRoom() {
    String root = post("text", "r");
    String first = post("text", "a", "thread_ts", root);
    JsonNode second = ok("chat.postMessage", "text", "b", "thread_ts", first, "reply_broadcast", 1);

    assertThat(second.at("/message/thread_ts").asText()).isEqualTo(root);
    assertThat(newest().required("subtype").asText()).isEqualTo("thread_broadcast");
    assertThat(texts(ok(HISTORY))).containsExactly("b", "r");
    assertThat(ok(HISTORY).at("/messages/1/latest_reply")).isEqualTo(second.required("ts"));
    assertThat(pages(REPLIES, "ts", root, "limit", 1)).containsExactly("r", "a", "b");
    assertThat(pages(REPLIES, "ts", root, "oldest", first, "limit", 1)).containsExactly("rb");
    assertThat(pages(REPLIES, "ts", first)).containsExactly("a");
    assertThat(ok("chat.getPermalink", "message_ts", first).required("permalink").asText())
        .endsWith("/r/" + room + "/thread/1/2");

    ok("chat.delete", "ts", root);

    assertThat(texts(ok(REPLIES, "ts", root))).containsExactly("", "a", "b");
  }

  @Test
  void shouldListPollOptionsAsAnAttachment() {
    Map<String, Object> poll = Map.of("options", List.of("**Soba**", "Curry"));
    ann.post(
        "/rooms/" + room + "/messages",
        Map.of("client_id", UUID.randomUUID(), "content", "Lunch?", "poll", poll));

    assertThat(newest().at("/attachments/0/text").asText()).isEqualTo("• *Soba*\n• Curry");
  }
}
