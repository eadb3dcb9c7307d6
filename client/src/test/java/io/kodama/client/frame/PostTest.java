package io.kodama.client.frame;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PostTest {

  private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");
  private static final Message MESSAGE =
      new Message("r", 7, "70", "u", "c", "@ann こだま", "text", TIME);

  private static final String FULL_JSON =
      """
      {"type":"message","room_id":"r","seq":7,"message_id":"70","user_id":"u","client_id":"c",
       "content":"@ann こだま","message_type":"text","timestamp":"2026-01-02T03:04:05.678Z",
       "rev":4,"edited_at":"2026-01-02T03:04:05.678Z","pinned_at":"2026-01-02T03:04:05.678Z",
       "reactions":[{"reaction":"了解","count":2,"user_ids":["b","a"],"mine":true}],
       "quote_seq":2,"thread_seq":3,"in_room":true,"quiet":true,
       "replies":{"count":5,"last_seq":9,"last_at":"2026-01-02T03:04:05.678Z","user_ids":["a"]},
       "mentions":[{"from":0,"to":4,"user_id":"a"},{"from":5,"to":8}],
       "files":[{"file_id":"1","name":"花見.png","content_type":"image/png","size":9,"width":4,
       "height":3,"duration_ms":1,"preview":[360]}],"later":[{"version":9}]}
      """;

  private static final Post POST =
      Post.of(MESSAGE)
          .rev(4)
          .editedAt(TIME)
          .pinnedAt(TIME)
          .reactions(List.of(new Reaction("了解", 2, List.of("b", "a"), true)))
          .quoteSeq(2L)
          .threadSeq(3L)
          .inRoom(true)
          .quiet(true)
          .replies(new Replies(5, 9, TIME, List.of("a")))
          .mentions(List.of(new Mention(0, 4, "a"), new Mention(5, 8, null)))
          .files(List.of(new Attachment("1", "花見.png", "image/png", 9, 4, 3, 1L, List.of(360))))
          .build();

  @Test
  void shouldRoundTripAllWireFields() throws IOException {
    List<Post> live = new ArrayList<>();
    new FrameCodec()
        .parsePosts(
            FULL_JSON.getBytes(StandardCharsets.UTF_8),
            new FrameHandler() {
              @Override
              public void onPost(Post post) {
                live.add(post);
              }
            });
    ObjectMapper json = new ObjectMapper();

    assertThat(live).containsExactly(POST);
    assertThat(json.readValue(FULL_JSON, Post.class)).isEqualTo(POST);
    assertThat(json.readValue(json.writeValueAsString(POST), Post.class)).isEqualTo(POST);
    assertThat(POST.toBuilder().build()).isEqualTo(POST).hasSameHashCodeAs(POST);
  }

  @Test
  void shouldAppearInRoomUnlessThreadOnly() {
    assertThat(Post.of(MESSAGE).build().inRoom()).isTrue();
    assertThat(Post.of(MESSAGE).threadSeq(3L).build().inRoom()).isFalse();
    assertThat(Post.of(MESSAGE).threadSeq(3L).inRoom(true).build().inRoom()).isTrue();
  }

  @Test
  void shouldPreferStateWithHigherRev() {
    Post changed = Post.of(MESSAGE).rev(1).build();
    Post unchanged = Post.of(MESSAGE).build();

    assertThat(unchanged.updated(changed)).isSameAs(changed);
    assertThat(changed.updated(unchanged)).isSameAs(changed);
  }

  @Test
  void shouldPreserveOwnReactionFlagWhenOmitted() {
    Post held = reacted(1, "👍", true);

    assertThat(held.updated(reacted(2, "👍", null))).isEqualTo(reacted(2, "👍", true));
    assertThat(held.updated(reacted(2, "👍", false))).isEqualTo(reacted(2, "👍", false));
    assertThat(held.updated(reacted(2, "🎉", null))).isEqualTo(reacted(2, "🎉", false));
  }

  @Test
  void shouldEncodeMessageOptions() throws IOException {
    UUID id = new UUID(1, 2);
    NewPost post =
        NewPost.to("r", "a").withClientId(id).quoting(2).inThread(3).alsoInRoom().quietly();
    ObjectMapper json = new ObjectMapper();

    assertThat(json.readTree(new FrameCodec().encodePost(post)))
        .isEqualTo(
            json.readTree(
                """
                {"type":"send","client_id":"%s","room_id":"r","content":"a","message_type":"text",
                 "quote_seq":2,"thread_seq":3,"in_room":true,"quiet":true}
                """
                    .formatted(id)));
  }

  private static Post reacted(long rev, String reaction, @Nullable Boolean mine) {
    return Post.of(MESSAGE)
        .rev(rev)
        .reactions(List.of(new Reaction(reaction, 1, List.of("a"), mine)))
        .build();
  }
}
