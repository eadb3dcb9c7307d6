package io.kodama.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.history.Event;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each violation involving live events is detected, with no false positives. */
@Tag("system")
class LiveTest {

  private static final String IN_ORDER = "Events in order";
  private static final String NEWEST = "The newest value arrives";
  private static final String LEFT = "Nothing after leaving";

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  private @interface EachStory {}

  private static void publish(Story story, int conn, long n, String name, String keep) {
    story.events.add(new Event.Publish(story.tick(), conn, LiveStory.ROOM, n, name, keep));
  }

  private static void hear(Story story, int conn, long n, String name) {
    int owner = name.equals(LiveStory.CURSOR) ? LiveStory.FIRST : Event.HTTP;
    story.events.add(new Event.Heard(story.tick(), conn, LiveStory.ROOM, n, name, owner, 0));
  }

  private static void hearAll(Story story, long n, String name) {
    for (int conn = LiveStory.FIRST; conn <= LiveStory.LATE; conn++) {
      hear(story, conn, n, name);
    }
  }

  private static void fault(Story story, String fault) {
    story.events.add(new Event.Fault(story.tick(), fault, "one", true));
    story.events.add(new Event.Fault(story.tick(), fault, "one", false));
  }

  private static void come(Story story, int conn, int user) {
    story.events.add(new Event.Connect(story.tick(), conn, user, "live", "gateway"));
    story.events.add(new Event.Welcome(story.tick(), conn, "gateway", Map.of()));
    story.events.add(new Event.Watch(story.tick(), conn, List.of(LiveStory.ROOM)));
  }

  // --- ordering

  @EachStory
  void shouldFindAnEventThatCameAgain(long seed) {
    Story story = Story.of(seed);
    hear(story, LiveStory.SECOND, LiveStory.NEWEST_HEART, "heart");

    assertThat(story.broken()).containsExactly(IN_ORDER);
  }

  @EachStory
  void shouldFindEventsThatPassedEachOther(long seed) {
    Story story = Story.of(seed);
    publish(story, LiveStory.FIRST, 9_100, "heart", "");
    publish(story, LiveStory.FIRST, 9_101, "wave", "");
    hear(story, LiveStory.GUESTS, 9_101, "wave");
    hear(story, LiveStory.GUESTS, 9_100, "heart");

    assertThat(story.broken()).containsExactly(IN_ORDER);
  }

  @EachStory
  void shouldFindAValueThatIsToldAgainToWhoDidNotAsk(long seed) {
    Story story = Story.of(seed);
    hear(story, LiveStory.LATE, LiveStory.NEWEST_PRICE, LiveStory.PRICE);

    assertThat(story.broken()).containsExactly(IN_ORDER);
  }

  @EachStory
  void shouldLetWhoAsksAgainHearEachValueOnceMore(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Watch(story.tick(), LiveStory.LATE, List.of(LiveStory.ROOM)));
    hear(story, LiveStory.LATE, LiveStory.NEWEST_PRICE, LiveStory.PRICE);
    hear(story, LiveStory.LATE, LiveStory.NEWEST_CURSOR, LiveStory.CURSOR);

    assertThat(story.broken()).isEmpty();

    hear(story, LiveStory.LATE, LiveStory.NEWEST_PRICE, LiveStory.PRICE);

    assertThat(story.broken()).containsExactly(IN_ORDER);
  }

  @EachStory
  void shouldLetValuesOfTwoPublishersComeInAnyOrder(long seed) {
    Story story = Story.of(seed);
    publish(story, LiveStory.FIRST, 9_100, LiveStory.PRICE, "last");
    publish(story, LiveStory.SECOND, 9_101, LiveStory.PRICE, "last");
    hearAll(story, 9_101, LiveStory.PRICE);
    hearAll(story, 9_100, LiveStory.PRICE);
    story.events.add(new Event.Watch(story.tick(), LiveStory.LATE, List.of(LiveStory.ROOM)));
    hear(story, LiveStory.LATE, 9_100, LiveStory.PRICE);

    assertThat(story.broken()).isEmpty();
  }

  // --- latest value

  @EachStory
  void shouldFindAWatcherWhoMissedTheNewestValue(long seed) {
    Story story = Story.of(seed);
    story.events.remove(LiveStory.heard(story, LiveStory.SECOND, LiveStory.NEWEST_PRICE));

    assertThat(story.broken()).containsExactly(NEWEST);
  }

  @EachStory
  void shouldFindSomebodyWhoCameLateAndWasToldNothing(long seed) {
    Story story = Story.of(seed);
    story.events.remove(LiveStory.heard(story, LiveStory.LATE, LiveStory.NEWEST_CURSOR));

    assertThat(story.broken()).containsExactly(NEWEST);
  }

  @EachStory
  void shouldFindWatchersWhoHaveDifferentValues(long seed) {
    Story story = Story.of(seed);
    publish(story, LiveStory.FIRST, 9_100, LiveStory.PRICE, "last");
    publish(story, LiveStory.SECOND, 9_101, LiveStory.PRICE, "last");
    hearAll(story, 9_101, LiveStory.PRICE);
    hear(story, LiveStory.FIRST, 9_100, LiveStory.PRICE);

    assertThat(story.broken()).containsExactly(NEWEST);
  }

  @EachStory
  void shouldNotAskForAValueThatItsPublisherNeverHeard(long seed) {
    Story story = Story.of(seed);
    publish(story, LiveStory.FIRST, 9_100, LiveStory.PRICE, "last");

    assertThat(story.broken()).isEmpty();
  }

  @EachStory
  void shouldForgiveTheLossOfAValueOnlyWhereMemoryWasLost(long seed) {
    for (String fault : List.of("redis-flush", "kill-redis", "kill")) {
      Story story = Story.of(seed);
      fault(story, fault);
      come(story, 5_100, LiveStory.MEMBERS.getFirst());
      assertThat(story.broken()).as(fault).isEmpty();
    }
    for (String fault : List.of("kill-gateway", "pause-redis", "net-cut", "rolling")) {
      Story story = Story.of(seed);
      fault(story, fault);
      come(story, 5_100, LiveStory.MEMBERS.getFirst());
      assertThat(story.broken()).as(fault).containsExactly(NEWEST);
    }
  }

  @EachStory
  void shouldAskForWhatWasPublishedAfterMemoryWasLost(long seed) {
    Story story = Story.of(seed);
    fault(story, "redis-flush");
    publish(story, LiveStory.FIRST, 9_100, LiveStory.PRICE, "last");
    hearAll(story, 9_100, LiveStory.PRICE);
    come(story, 5_100, LiveStory.MEMBERS.getFirst());

    assertThat(story.broken()).containsExactly(NEWEST);
  }

  @EachStory
  void shouldFindWhatIsLeftOfAConnectionThatHasEnded(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Closed(story.tick(), LiveStory.FIRST, 1006, "cut"));
    story.pause(60);

    assertThat(story.broken()).isEmpty();

    story.pause(60);

    assertThat(story.broken()).containsExactly(NEWEST);
  }

  @EachStory
  void shouldNotExpectWhoWasRemovedToHearThatAConnectionEnded(long seed) {
    Story story = Story.of(seed);
    removeGuest(story);
    story.events.add(new Event.Told(story.tick(), LiveStory.GUESTS, LiveStory.ROOM, "removed"));
    story.events.add(new Event.Closed(story.tick(), LiveStory.FIRST, 1006, "cut"));
    hear(story, LiveStory.SECOND, Event.FOREIGN, LiveStory.CURSOR);
    hear(story, LiveStory.LATE, Event.FOREIGN, LiveStory.CURSOR);
    story.pause(120);

    assertThat(story.broken()).isEmpty();
  }

  // --- after removal

  private static void removeGuest(Story story) {
    story.events.add(new Event.Change(story.tick(), 4_000, false, LiveStory.ROOM, LiveStory.GUEST));
    story.events.add(new Event.Changed(story.tick(), 4_000, true, "204"));
  }

  @EachStory
  void shouldFindAnEventThatReachedWhoWasRemoved(long seed) {
    Story story = Story.of(seed);
    removeGuest(story);
    story.pause(3);
    publish(story, LiveStory.FIRST, 9_100, "heart", "");
    hear(story, LiveStory.GUESTS, 9_100, "heart");

    assertThat(story.broken()).containsExactly(LEFT);
  }

  @EachStory
  void shouldBearAnEventWithinItsBoundHoweverLateItIsRead(long seed) {
    Story story = Story.of(seed);
    removeGuest(story);
    story.pause(1);
    publish(story, LiveStory.FIRST, 9_100, "heart", "");
    story.pause(30);
    hear(story, LiveStory.GUESTS, 9_100, "heart");

    assertThat(story.broken()).isEmpty();
  }

  @EachStory
  void shouldFindAnEventShownToAStranger(long seed) {
    Story story = Story.of(seed);
    hear(story, story.connOf(Story.LONER), Event.FOREIGN, "watchers");

    assertThat(story.broken()).containsExactly(LEFT);
  }
}
