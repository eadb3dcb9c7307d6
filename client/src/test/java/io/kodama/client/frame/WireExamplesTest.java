package io.kodama.client.frame;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.client.fake.WireExamples;
import io.kodama.client.fake.WireJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies the codec against the frame examples in {@code docs/wire}. */
class WireExamplesTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Room frame fields that are not compared. Applications read the room's details over HTTP. */
  private static final Set<String> IGNORED_ROOM_FIELDS =
      Set.of(
          "room_type",
          "name",
          "members_count",
          "last_rev",
          "user_id",
          "role",
          "archived",
          "slow_mode_s",
          "topic",
          "posts_from",
          "members_manage");

  /** Fields that release 1 frames do not expose. */
  private static final Set<String> POST_FIELDS =
      Set.of(
          "buttons",
          "blocks",
          "rev",
          "last_rev",
          "edited_at",
          "pinned_at",
          "reactions",
          "quote_seq",
          "thread_seq",
          "in_room",
          "quiet",
          "max_content_other",
          "epoch",
          "epoch_lost",
          "surviving_rooms",
          "features",
          "replies",
          "mentions",
          "group_mentions",
          "poll",
          "confirmations",
          "request",
          "note",
          "forwarded",
          "links",
          "streaming",
          "interrupted",
          "data",
          "call",
          "call_id",
          "reason",
          "to",
          "files");

  /** Client frame fields that release 1 frames do not send. */
  private static final Set<String> NEW_POST_FIELDS =
      Set.of(
          "changes",
          "people",
          "epoch",
          "features",
          "quote_seq",
          "thread_seq",
          "in_room",
          "quiet",
          "file_ids",
          "poll",
          "confirm",
          "request",
          "note",
          "forward");

  /** Frame types that clients receive only if they opt in. */
  private static final Set<String> OPT_IN_TYPES =
      Set.of(
          "changes",
          "unread",
          "people",
          "mention",
          "state",
          "sidebar",
          "epoch",
          "event",
          "call",
          "signal",
          "head",
          "ephemeral");

  private final FrameCodec codec = new FrameCodec();

  static Stream<JsonNode> clientFrames() {
    return WireExamples.of("client-frames.json")
        .filter(example -> !example.has("refused") && !example.has("only"))
        .filter(
            example ->
                !Set.of("sync_changes", "signal", "watch_profiles")
                    .contains(type(WireExamples.expected(example))));
  }

  static Stream<JsonNode> serverFrames() {
    return WireExamples.of("server-frames.json")
        .filter(example -> !OPT_IN_TYPES.contains(type(WireExamples.expected(example))));
  }

  @ParameterizedTest
  @MethodSource("clientFrames")
  void shouldEncodeClientFrameExamples(JsonNode example) throws IOException {
    JsonNode meaning = WireExamples.expected(example);
    ClientFrame frame = WireJson.readFrame(meaning);

    ObjectNode written = (ObjectNode) JSON.readTree(codec.encodeUtf8(frame));
    written
        .properties()
        .removeIf(field -> field.getValue().isNull() && !field.getKey().equals("data"));

    assertThat(written).isEqualTo(WireExamples.without(NEW_POST_FIELDS, meaning));
    assertThat(WireJson.readFrame(codec.encode(frame))).isEqualTo(frame);
  }

  /** Includes message options and the subscription to changes. */
  @ParameterizedTest
  @MethodSource("clientFrames")
  void shouldEncodeClientFrameExamplesWithOptions(JsonNode example) throws IOException {
    JsonNode meaning = WireExamples.expected(example);
    byte[] written =
        switch (WireJson.readFrame(meaning)) {
          case ClientFrame.Hello hello when meaning.get("changes").booleanValue() ->
              codec.encodeWithChanges(hello);
          case ClientFrame.Send _ ->
              codec.encodePost(WireJson.readPost(meaning.get("room_id").textValue(), meaning));
          case ClientFrame frame -> codec.encodeUtf8(frame);
        };

    assertThat(
            WireExamples.differences(
                meaning, JSON.readTree(written), Set.of("changes", "people", "features", "epoch")))
        .isEmpty();
    assertThat(JSON.readTree(written).path("changes").asBoolean())
        .isEqualTo(meaning.path("changes").asBoolean());
  }

  @Test
  void shouldHaveExampleForEachClientFrameType() {
    assertThat(clientFrames().map(example -> type(WireExamples.expected(example))))
        .contains(WireJson.clientTypes());
  }

  /** Also verifies that the fake server writes the same frames. */
  @ParameterizedTest
  @MethodSource("serverFrames")
  void shouldParseServerFrameExamples(JsonNode example) throws IOException {
    ArrayNode read = JSON.createArrayNode();
    codec.parse(
        WireExamples.text(example).getBytes(StandardCharsets.UTF_8),
        frame -> {
          if (!(frame instanceof ServerFrame.Unknown)) {
            read.add(WireJson.writeFrame(frame));
          }
        });

    JsonNode meaning = WireExamples.without(POST_FIELDS, WireExamples.expected(example));
    JsonNode expected = meaning.isArray() ? meaning : JSON.createArrayNode().add(meaning);
    if (type(expected.get(0)).equals("room")) {
      assertThat(WireExamples.differences(expected, read, IGNORED_ROOM_FIELDS)).isEmpty();
    } else {
      assertThat(JSON.readTree(read.toString())).isEqualTo(expected);
    }
  }

  static Stream<JsonNode> framesWithMessages() {
    return WireExamples.of("server-frames.json")
        .filter(
            example ->
                Set.of(
                        "message",
                        "sync",
                        "changes",
                        "welcome",
                        "room",
                        "sidebar",
                        "event",
                        "head",
                        "ephemeral")
                    .contains(type(WireExamples.expected(example))));
  }

  @ParameterizedTest
  @MethodSource("framesWithMessages")
  void shouldParseServerFrameExamplesWithFullMessages(JsonNode example) throws IOException {
    List<JsonNode> read = new ArrayList<>();
    codec.parsePosts(
        WireExamples.text(example).getBytes(StandardCharsets.UTF_8),
        new FrameHandler() {
          @Override
          public void onPost(Post post) {
            read.add(WireJson.typed("message", post));
          }

          @Override
          public void onPage(String roomId, PostPage page) {
            read.add(WireJson.writePage(roomId, page));
          }

          @Override
          public void onChanges(Changes changes) {
            read.add(WireJson.writeChanges(changes));
          }

          @Override
          public void onSidebar(long rev) {
            read.add(WireJson.typed("sidebar", Map.of("rev", rev)));
          }

          @Override
          public void onHead(Head head) {
            read.add(WireJson.typed("head", head));
          }

          @Override
          public void onEphemeral(EphemeralMessage message, List<Block> blocks) {
            ObjectNode frame = WireJson.typed("ephemeral", message);
            read.add(blocks.isEmpty() ? frame : frame.set("blocks", JSON.valueToTree(blocks)));
          }

          @Override
          public void onEvent(LiveEvent event) {
            read.add(WireJson.writeEvent(event));
          }

          @Override
          public void onWelcome(ServerFrame.Welcome welcome, Map<String, Long> revs) {
            read.add(WireJson.writeWelcome(welcome, revs));
          }

          @Override
          public void onRoom(ServerFrame.RoomChange change, @Nullable Long rev) {
            read.add(WireJson.writeFrame(change).put("last_rev", rev));
          }
        });

    JsonNode meaning = WireExamples.expected(example);
    JsonNode first = meaning.isArray() ? meaning.get(0) : meaning;
    if (type(first).equals("room")) {
      assertThat(read.getFirst().path("last_rev").asLong())
          .isEqualTo(first.path("last_rev").asLong());
    } else {
      if (!type(first).equals("event")) {
        // This client does not read the data of messages.
        first = WireExamples.without(Set.of("data"), first);
      }
      assertThat(JSON.readTree(read.getFirst().toString()))
          .isEqualTo(
              WireExamples.without(
                  Set.of("max_content_other", "features", "epoch", "epoch_lost", "surviving_rooms"),
                  first));
    }
  }

  @Test
  void shouldParseTheEpochsOfTheExamples() {
    List<Epoch> read = new ArrayList<>();
    FrameHandler handler =
        new FrameHandler() {
          @Override
          public void onEpoch(Epoch epoch) {
            read.add(epoch);
          }
        };
    WireExamples.of("server-frames.json")
        .forEach(
            example ->
                codec.parsePosts(
                    WireExamples.text(example).getBytes(StandardCharsets.UTF_8), handler));

    var rooms = List.of(new Epoch.SurvivingRoom("18236051738700", 12, 4));
    assertThat(read)
        .containsExactly(
            new Epoch("1777723200654321", true, rooms),
            new Epoch("1777723200654321", false, rooms));
  }

  private static String type(JsonNode frame) {
    return frame.isArray() ? type(frame.get(0)) : frame.get("type").textValue();
  }
}
