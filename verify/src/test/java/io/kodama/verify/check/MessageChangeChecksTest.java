package io.kodama.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageState;
import io.kodama.verify.history.OperationType;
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
class MessageChangeChecksTest {

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  private @interface ForEachSeed {}

  /** The first message is never deleted, and its last change is a reaction. */
  private static final int KEPT = 0;

  private static void modifyReplicas(
      HistoryScenario scenario,
      Predicate<Event.FinalState> which,
      UnaryOperator<MessageState> change) {
    scenario.events.replaceAll(
        event ->
            event instanceof Event.FinalState copy && which.test(copy)
                ? new Event.FinalState(
                    copy.at(), copy.user(), copy.by(), change.apply(copy.state()))
                : event);
  }

  private static UnaryOperator<MessageState> ofMessage(long n, UnaryOperator<MessageState> change) {
    return state -> state.n() == n ? change.apply(state) : state;
  }

  private static MessageState with(MessageState state, long wording, List<String> own) {
    return new MessageState(state.seq(), state.n(), state.rev(), wording, own, wording + " " + own);
  }

  @ForEachSeed
  void shouldDetectDeviceThatMissedChange(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    modifyReplicas(
        scenario,
        copy -> copy.user() == 1 && copy.by().equals("b"),
        ofMessage(KEPT, state -> with(state, 0, state.own())));

    assertThat(scenario.violatedGuarantees()).containsExactly("State convergence");
  }

  @ForEachSeed
  void shouldDetectLostEdit(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(
        new Event.OperationRequest(scenario.tick(), 900, 0, KEPT, OperationType.EDIT, "900"));
    scenario.events.add(new Event.OperationResult(scenario.tick(), 900, true, 1, "200"));

    assertThat(scenario.violatedGuarantees()).containsExactly("Change durability");
  }

  @ForEachSeed
  void shouldDetectDeletedMessageThatStillExists(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(
        new Event.OperationRequest(scenario.tick(), 900, 0, KEPT, OperationType.DELETE, ""));
    scenario.events.add(new Event.OperationResult(scenario.tick(), 900, true, 3, "204"));

    assertThat(scenario.violatedGuarantees()).containsExactly("Change durability");
  }

  @ForEachSeed
  void shouldDetectLostReaction(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    modifyReplicas(
        scenario,
        copy -> copy.user() == 0,
        ofMessage(
            KEPT,
            state -> {
              List<String> own = new ArrayList<>(state.own());
              own.remove("kept");
              return with(state, state.wording(), own);
            }));

    assertThat(scenario.violatedGuarantees()).containsExactly("Change durability");
  }

  @ForEachSeed
  void shouldIgnoreOperationWithUnknownOutcome(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(
        new Event.OperationRequest(scenario.tick(), 900, 0, KEPT, OperationType.EDIT, "900"));
    scenario.events.add(new Event.StoredTexts(scenario.tick(), "messages", List.of(900L)));

    assertThat(scenario.violatedGuarantees()).isEmpty();
  }

  @ForEachSeed
  void shouldDetectLeftoverTextOfDeletedMessage(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(new Event.StoredTexts(scenario.tick(), "notices", List.of(800L)));

    assertThat(scenario.violatedGuarantees()).containsExactly("Erasure");
  }
}
