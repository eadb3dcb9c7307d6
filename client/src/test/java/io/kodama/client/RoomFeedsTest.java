package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.client.frame.FrameException;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.PostPage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoomFeedsTest {

  private record Asked(String roomId, long afterSeq, int failures, Duration notBefore) {}

  private final List<Asked> asked = new ArrayList<>();
  private final Map<String, Long> kept = new HashMap<>();
  private boolean connected = true;
  private RoomFeeds feeds = feeds(Start.LATEST, 10);

  @Test
  void shouldBeginWithTheNextMessageOfANewRoom() {
    feeds.locate("a", 5);

    assertThat(seqs(feeds.live(message("a", 5)))).isEmpty();
    assertThat(seqs(feeds.live(message("a", 6)))).containsExactly(6L);
    assertThat(seqs(feeds.live(message("b", 9)))).containsExactly(9L);
    assertThat(asked).isEmpty();
    assertThat(kept).containsEntry("a", 5L).containsEntry("b", 8L);
  }

  @Test
  void shouldBeginWithTheFirstMessageWhenWanted() {
    feeds = feeds(Start.FIRST, 10);
    feeds.locate("a", 3);
    feeds.locate("empty", 0);

    assertThat(asked).containsExactly(new Asked("a", 0, 0, Duration.ZERO));
    assertThat(seqs(page("a", false, 1, 2, 3))).containsExactly(1L, 2L, 3L);
    assertThat(kept).isEmpty();
  }

  @Test
  void shouldGoOnAtTheCursor() {
    kept.put("a", 7L);
    feeds = feeds(Start.LATEST, 10);
    feeds.locate("a", 9);

    assertThat(asked).containsExactly(new Asked("a", 7, 0, Duration.ZERO));
  }

  @Test
  void shouldGoBackToWhereARestoredRoomEnds() {
    kept.put("a", 7L);
    feeds = feeds(Start.LATEST, 10);

    assertThat(feeds.resume("a", 5)).isFalse();
    assertThat(kept).containsEntry("a", 5L);
    assertThat(seqs(feeds.live(message("a", 6)))).containsExactly(6L);
    assertThat(feeds.resume("a", 6)).isTrue();
    feeds.locate("a", 5); // a stale response from a lagging standby does not indicate a restore
    assertThat(feeds.live(message("a", 6))).isEmpty();
    assertThat(asked).isEmpty();
  }

  @Test
  void shouldLeaveOutWhatItHadAndAskForWhatIsMissing() {
    feeds.locate("a", 5);
    feeds.live(message("a", 6));
    assertThat(feeds.live(message("a", 6))).isEmpty();
    assertThat(feeds.live(message("a", 9))).isEmpty();
    assertThat(feeds.live(message("a", 10))).isEmpty();
    assertThat(asked).containsExactly(new Asked("a", 6, 0, Duration.ZERO));

    assertThat(seqs(page("a", false, 7, 8))).containsExactly(7L, 8L, 9L, 10L);
    assertThat(asked).hasSize(1);
    assertThat(seqs(feeds.live(message("a", 11)))).containsExactly(11L);
  }

  @Test
  void shouldGoOnLiveWhenTheMissingMessageComesLate() {
    feeds.locate("a", 5);
    feeds.live(message("a", 7));

    assertThat(seqs(feeds.live(message("a", 6)))).containsExactly(6L, 7L);
    assertThat(page("a", false, 6, 7)).isEmpty();
    assertThat(asked).hasSize(1);
  }

  @Test
  void shouldAskOnWhilePagesAreFull() {
    feeds = feeds(Start.FIRST, 10);
    feeds.locate("a", 5);
    page("a", true, 1, 2);
    page("a", true, 3, 4);
    page("a", false, 5, 6);

    assertThat(asked).extracting(Asked::afterSeq).containsExactly(0L, 2L, 4L);
  }

  @Test
  void shouldRememberOnlyTheHighestOfWhatItHasNoPlaceFor() {
    feeds = feeds(Start.LATEST, 2);
    feeds.locate("a", 0);
    for (int seq = 2; seq <= 9; seq++) {
      feeds.live(message("a", seq));
    }
    assertThat(seqs(page("a", true, 1))).containsExactly(1L, 2L, 3L);
    assertThat(asked).extracting(Asked::afterSeq).containsExactly(0L, 3L);
    assertThat(seqs(page("a", false, 4, 5, 6, 7, 8, 9))).hasSize(6);
    assertThat(asked).hasSize(2);
  }

  @Test
  void shouldAskLaterWhenAPageDoesNotBringWhatIsKnownToExist() {
    feeds.locate("a", 5);
    feeds.live(message("a", 8));
    page("a", false);
    page("a", false);

    assertThat(asked).extracting(Asked::failures).containsExactly(0, 1, 2);
  }

  @Test
  void shouldGiveOutWhatWaitedHereAsItIsNow() {
    feeds.locate("a", 5);
    feeds.live(message("a", 7));
    Post deleted = message("a", 7).toBuilder().rev(1).build();
    Post older = message("a", 5).toBuilder().rev(2).build();

    assertThat(feeds.changed("a", List.of(deleted, older))).containsExactly(older);
    assertThat(feeds.live(message("a", 6))).containsExactly(message("a", 6), deleted);
  }

  /** Changes fetched over HTTP can overtake their message. */
  @Test
  void shouldGiveOutWhatComesAfterItsChangeAsItIsNow() {
    feeds.locate("a", 5);
    Post edited = message("a", 6).toBuilder().rev(1).build();
    Post reacted = message("a", 7).toBuilder().rev(2).build();

    assertThat(feeds.changed("a", List.of(edited, reacted))).isEmpty();
    assertThat(feeds.live(message("a", 6))).containsExactly(edited);
    assertThat(page("a", false, 7)).containsExactly(reacted);
  }

  @Test
  void shouldTakeNothingFromAPageWithAHole() {
    feeds = feeds(Start.FIRST, 10);
    feeds.locate("a", 5);

    assertThatThrownBy(() -> page("a", false, 1, 2, 4)).isInstanceOf(FrameException.class);
    assertThat(seqs(page("a", false, 1, 2, 3))).containsExactly(1L, 2L, 3L);
  }

  @Test
  void shouldRepeatARefusedQuestionAndGiveUpWhenTheRoomIsNotThere() {
    feeds = feeds(Start.FIRST, 10);
    feeds.locate("a", 5);
    for (int i = 0; i < 9; i++) {
      assertThat(feeds.refused("a", true, Duration.ofMillis(5))).isTrue();
    }
    assertThat(asked).hasSize(10).last().isEqualTo(new Asked("a", 0, 9, Duration.ofMillis(5)));
    assertThat(feeds.refused("a", false, Duration.ZERO)).isFalse();
    assertThat(asked).hasSize(10);

    feeds.live(message("a", 6));
    assertThat(asked).hasSize(11);
  }

  @Test
  void shouldAskAgainOnTheNextConnection() {
    feeds = feeds(Start.FIRST, 10);
    feeds.locate("a", 5);
    feeds.live(message("a", 6));
    connected = false;
    feeds.disconnected();
    feeds.locate("b", 3);
    connected = true;
    feeds.locate("a", 6);
    feeds.locate("b", 3);

    assertThat(asked).extracting(Asked::roomId).containsExactly("a", "a", "b");
    assertThat(seqs(page("a", false, 1, 2, 3, 4, 5, 6))).hasSize(6);
  }

  @Test
  void shouldBeginAnewWhereARoomStandsAfterAnAbsence() {
    feeds.locate("a", 5);
    feeds.leave("a");
    feeds.locate("a", 20);

    assertThat(asked).isEmpty();
    assertThat(seqs(feeds.live(message("a", 21)))).containsExactly(21L);
  }

  @Test
  void shouldCatchUpAfterAnAbsenceWhenAllIsWanted() {
    feeds = feeds(Start.FIRST, 10);
    feeds.locate("a", 0);
    feeds.live(message("a", 1));
    feeds.leave("a");
    feeds.locate("a", 20);

    assertThat(asked).containsExactly(new Asked("a", 1, 0, Duration.ZERO));
  }

  /**
   * For any mix of lost, duplicate and late messages and pages, each seq is delivered once and in
   * order.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
  void shouldGiveOutEachMessageOnceAndInOrderWhateverHappens(long seed) {
    Random dice = new Random(seed);
    feeds = feeds(Start.FIRST, dice.nextInt(8));
    feeds.locate("a", 0);
    List<Long> given = new ArrayList<>();
    List<Long> late = new ArrayList<>();
    long stored = 0;
    while (stored < 300 || given.size() < stored) {
      if (stored < 300) {
        stored++;
        switch (dice.nextInt(6)) {
          case 0 -> {}
          case 1 -> late.add(stored);
          case 2 -> {
            given.addAll(seqs(feeds.live(message("a", stored))));
            given.addAll(seqs(feeds.live(message("a", stored))));
          }
          default -> given.addAll(seqs(feeds.live(message("a", stored))));
        }
      }
      if (!late.isEmpty() && dice.nextInt(4) == 0) {
        given.addAll(seqs(feeds.live(message("a", late.removeFirst()))));
      }
      if (!asked.isEmpty() && dice.nextInt(3) == 0) {
        Asked question = asked.removeFirst();
        long to = Math.min(stored, question.afterSeq + dice.nextInt(20));
        long[] seqs = LongStream.rangeClosed(question.afterSeq + 1, to).toArray();
        given.addAll(seqs(page("a", to < stored, seqs)));
      }
      if (dice.nextInt(40) == 0 || stored == 300) {
        asked.clear();
        feeds.disconnected();
        feeds.locate("a", stored);
      }
    }
    assertThat(given).isEqualTo(LongStream.rangeClosed(1, 300).boxed().toList());
  }

  private RoomFeeds feeds(Start start, int maxAhead) {
    Cursors cursors =
        new Cursors() {
          @Override
          public Map<String, Long> load() {
            return kept;
          }

          @Override
          public void put(String roomId, long seq) {
            kept.put(roomId, seq);
          }

          @Override
          public void close() {}
        };
    return new RoomFeeds(
        start,
        maxAhead,
        cursors,
        (roomId, afterSeq, failures, notBefore) ->
            connected && asked.add(new Asked(roomId, afterSeq, failures, notBefore)));
  }

  private static List<Long> seqs(List<Post> messages) {
    return messages.stream().map(Post::seq).toList();
  }

  private List<Post> page(String roomId, boolean hasMore, long... seqs) {
    List<Post> messages = LongStream.of(seqs).mapToObj(seq -> message(roomId, seq)).toList();
    return feeds.page(roomId, new PostPage(messages, 0, hasMore, false, false));
  }

  private static Post message(String roomId, long seq) {
    return Post.of(new Message(roomId, seq, "1", "u", "c", "text", "text", Instant.EPOCH)).build();
  }
}
