package io.kodama.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.history.Deed;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.State;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each violation involving message changes is detected, with no false positives. */
@Tag("system")
class ChangesTest {

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  private @interface EachStory {}

  /** The first message is never deleted, and its last change is a reaction. */
  private static final int KEPT = 0;

  private static void changeCopies(
      Story story, Predicate<Event.Copied> which, UnaryOperator<State> change) {
    story.events.replaceAll(
        event ->
            event instanceof Event.Copied copy && which.test(copy)
                ? new Event.Copied(copy.at(), copy.user(), copy.by(), change.apply(copy.state()))
                : event);
  }

  private static UnaryOperator<State> ofMessage(long n, UnaryOperator<State> change) {
    return state -> state.n() == n ? change.apply(state) : state;
  }

  private static State with(State state, long wording, List<String> own) {
    return new State(state.seq(), state.n(), state.rev(), wording, own, wording + " " + own);
  }

  @EachStory
  void shouldFindADeviceThatHasNotHeardOfAChange(long seed) {
    Story story = Story.of(seed);
    changeCopies(
        story,
        copy -> copy.user() == 1 && copy.by().equals("b"),
        ofMessage(KEPT, state -> with(state, 0, state.own())));

    assertThat(story.broken()).containsExactly("One state");
  }

  @EachStory
  void shouldFindALostEdit(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Wish(story.tick(), 900, 0, KEPT, Deed.EDIT, "900"));
    story.events.add(new Event.Granted(story.tick(), 900, true, 1, "200"));

    assertThat(story.broken()).containsExactly("Changes are kept");
  }

  @EachStory
  void shouldFindADeletedMessageThatIsStillThere(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Wish(story.tick(), 900, 0, KEPT, Deed.DELETE, ""));
    story.events.add(new Event.Granted(story.tick(), 900, true, 3, "204"));

    assertThat(story.broken()).containsExactly("Changes are kept");
  }

  @EachStory
  void shouldFindALostReaction(long seed) {
    Story story = Story.of(seed);
    changeCopies(
        story,
        copy -> copy.user() == 0,
        ofMessage(
            KEPT,
            state -> {
              List<String> own = new ArrayList<>(state.own());
              own.remove("kept");
              return with(state, state.wording(), own);
            }));

    assertThat(story.broken()).containsExactly("Changes are kept");
  }

  @EachStory
  void shouldNotJudgeWhatNobodyKnows(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Wish(story.tick(), 900, 0, KEPT, Deed.EDIT, "900"));
    story.events.add(new Event.Found(story.tick(), "messages", List.of(900L)));

    assertThat(story.broken()).isEmpty();
  }

  @EachStory
  void shouldFindTheTextOfADeletedMessage(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Found(story.tick(), "notices", List.of(800L)));

    assertThat(story.broken()).containsExactly("Gone is gone");
  }
}
