package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.ChangeFeeds.Question;
import io.kodama.client.frame.Changes;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChangeFeedsTest {

  private final ChangeFeeds feeds =
      new ChangeFeeds(true, Set.of("a"), Cursors.inMemory(), _ -> 1, new Random(1));

  private static Changes changes(long afterRev, long rev, boolean hasMore) {
    return new Changes("a", afterRev, rev, List.of(), hasMore);
  }

  @Test
  void shouldTakeWhatComesUnaskedWhereItLeadsOn() {
    assertThat(feeds.take(changes(0, 2, false))).isTrue();
    assertThat(feeds.take(changes(1, 2, false))).as("once").isFalse();
    assertThat(feeds.take(changes(3, 4, false))).as("3 is missing").isFalse();
  }

  /**
   * A pushed change would not identify the user's own reactions to a message that the first page
   * omitted.
   */
  @Test
  void shouldTakeNothingUnaskedBetweenTwoPagesOfAnAnswer() throws InterruptedException {
    assertThat(feeds.resume("a", 201)).isTrue();
    assertThat(feeds.answered(feeds.next(), changes(0, 200, true))).isTrue();

    assertThat(feeds.take(changes(199, 202, false))).isFalse();

    Question next = feeds.next();
    assertThat(next).isEqualTo(new Question("a", 200, 1));
    assertThat(feeds.answered(next, changes(200, 202, false))).isTrue();
    assertThat(feeds.take(changes(202, 203, false))).isTrue();
  }
}
