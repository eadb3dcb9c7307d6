package io.kodama.core.live.redis;

import static io.kodama.core.live.Events.ROOM;
import static io.kodama.core.live.Events.event;
import static io.kodama.core.live.Events.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.live.Events;
import io.kodama.core.live.Keep;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.Watching;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeardRoomTest {

  private final Watching watching = new Watching();
  private final HeardRoom room = new HeardRoom(ROOM, "here", watching, 1);

  private void hear(LiveEvent event) {
    room.hear(new Word.Events(List.of(event)));
  }

  private void answer(long mark, LiveEvent... kept) {
    room.answered(mark, List.of(kept), Map.of());
  }

  @BeforeEach
  void stand() {
    room.ask(1);
    room.hear(new Word.Mark(1));
    answer(1);
  }

  @Test
  void shouldTellNothingThatIsNewerThanWhatItMissed() {
    room.missSome();
    room.ask(2);
    hear(event("heart", "6"));
    room.hear(new Word.Mark(2));
    hear(event("heart", "7"));
    answer(2, last("price", "5"));

    assertThat(watching.heard()).containsExactly("state [] 0", "state [price=5] 0", "heart=7");
  }

  @Test
  void shouldTellWhatWaitedForAnAnswerBeforeWhatComesAfterTheNextQuestion() {
    room.ask(2);
    room.hear(new Word.Mark(2));
    hear(last("price", "5"));
    room.ask(3);
    hear(last("price", "6"));
    room.hear(new Word.Mark(3));
    answer(3, last("price", "6"));

    assertThat(watching.heard())
        .containsExactly("state [] 0", "price=5", "price=6", "state [price=6] 0");
  }

  @Test
  void shouldKnowTheOtherServersThatItHeardOfWhileAnAnswerWasOnItsWay() {
    room.ask(2);
    room.hear(new Word.Mark(2));
    room.hear(new Word.Count("there", 3));
    hear(Events.event(ROOM, "cursor", "1", Keep.HERE, "elsewhere:1"));
    answer(2);

    assertThat(watching.heard()).endsWith("watchers 3", "state [] 3", "cursor=1");
    assertThat(room.others()).containsExactlyInAnyOrder("there", "elsewhere");
  }
}
