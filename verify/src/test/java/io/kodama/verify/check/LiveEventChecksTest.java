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
class LiveEventChecksTest {

  private static final String IN_ORDER = "Live event order";
  private static final String NEWEST = "Latest retained value";
  private static final String LEFT = "Live event access control";

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  private @interface ForEachSeed {}

  private static void publish(
      HistoryScenario scenario, int conn, long n, String name, String keep) {
    scenario.events.add(
        new Event.Publish(scenario.tick(), conn, LiveEventScenario.ROOM, n, name, keep));
  }

  private static void receive(HistoryScenario scenario, int conn, long n, String name) {
    int owner = name.equals(LiveEventScenario.CURSOR) ? LiveEventScenario.FIRST : Event.HTTP;
    scenario.events.add(
        new Event.LiveEventReceived(
            scenario.tick(), conn, LiveEventScenario.ROOM, n, name, owner, 0));
  }

  private static void receiveOnAll(HistoryScenario scenario, long n, String name) {
    for (int conn = LiveEventScenario.FIRST; conn <= LiveEventScenario.LATE; conn++) {
      receive(scenario, conn, n, name);
    }
  }

  private static void fault(HistoryScenario scenario, String fault) {
    scenario.events.add(new Event.Fault(scenario.tick(), fault, "one", true));
    scenario.events.add(new Event.Fault(scenario.tick(), fault, "one", false));
  }

  private static void connect(HistoryScenario scenario, int conn, int user) {
    scenario.events.add(new Event.Connect(scenario.tick(), conn, user, "live", "gateway"));
    scenario.events.add(new Event.Welcome(scenario.tick(), conn, "gateway", Map.of()));
    scenario.events.add(new Event.Watch(scenario.tick(), conn, List.of(LiveEventScenario.ROOM)));
  }

  // --- ordering

  @ForEachSeed
  void shouldDetectDuplicateEvent(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    receive(scenario, LiveEventScenario.SECOND, LiveEventScenario.NEWEST_HEART, "heart");

    assertThat(scenario.violatedGuarantees()).containsExactly(IN_ORDER);
  }

  @ForEachSeed
  void shouldDetectReorderedEvents(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    publish(scenario, LiveEventScenario.FIRST, 9_100, "heart", "");
    publish(scenario, LiveEventScenario.FIRST, 9_101, "wave", "");
    receive(scenario, LiveEventScenario.GUESTS, 9_101, "wave");
    receive(scenario, LiveEventScenario.GUESTS, 9_100, "heart");

    assertThat(scenario.violatedGuarantees()).containsExactly(IN_ORDER);
  }

  @ForEachSeed
  void shouldDetectValueResentWithoutSubscription(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    receive(
        scenario, LiveEventScenario.LATE, LiveEventScenario.NEWEST_PRICE, LiveEventScenario.PRICE);

    assertThat(scenario.violatedGuarantees()).containsExactly(IN_ORDER);
  }

  @ForEachSeed
  void shouldAllowEachValueOnceMoreAfterResubscribing(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(
        new Event.Watch(scenario.tick(), LiveEventScenario.LATE, List.of(LiveEventScenario.ROOM)));
    receive(
        scenario, LiveEventScenario.LATE, LiveEventScenario.NEWEST_PRICE, LiveEventScenario.PRICE);
    receive(
        scenario,
        LiveEventScenario.LATE,
        LiveEventScenario.NEWEST_CURSOR,
        LiveEventScenario.CURSOR);

    assertThat(scenario.violatedGuarantees()).isEmpty();

    receive(
        scenario, LiveEventScenario.LATE, LiveEventScenario.NEWEST_PRICE, LiveEventScenario.PRICE);

    assertThat(scenario.violatedGuarantees()).containsExactly(IN_ORDER);
  }

  @ForEachSeed
  void shouldAllowConnectionValueOnceMoreAfterFault(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    fault(scenario, "redis-outage");
    receiveOnAll(scenario, LiveEventScenario.NEWEST_CURSOR, LiveEventScenario.CURSOR);

    assertThat(scenario.violatedGuarantees()).isEmpty();

    receiveOnAll(scenario, LiveEventScenario.NEWEST_CURSOR, LiveEventScenario.CURSOR);

    assertThat(scenario.violatedGuarantees()).containsExactly(IN_ORDER);
  }

  @ForEachSeed
  void shouldAllowConnectionValueOnceMoreAfterItsRemoval(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    receiveOnAll(scenario, Event.FOREIGN, LiveEventScenario.CURSOR);
    receiveOnAll(scenario, LiveEventScenario.NEWEST_CURSOR, LiveEventScenario.CURSOR);

    assertThat(scenario.violatedGuarantees()).isEmpty();

    receiveOnAll(scenario, LiveEventScenario.NEWEST_CURSOR, LiveEventScenario.CURSOR);

    assertThat(scenario.violatedGuarantees()).containsExactly(IN_ORDER);
  }

  @ForEachSeed
  void shouldDetectOutdatedConnectionValueAfterFault(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    publish(scenario, LiveEventScenario.FIRST, 9_100, LiveEventScenario.CURSOR, "here");
    receiveOnAll(scenario, 9_100, LiveEventScenario.CURSOR);
    fault(scenario, "redis-outage");
    receiveOnAll(scenario, LiveEventScenario.NEWEST_CURSOR, LiveEventScenario.CURSOR);

    assertThat(scenario.violatedGuarantees()).contains(IN_ORDER);
  }

  @ForEachSeed
  void shouldDetectRoomValueRepeatedAfterFault(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    fault(scenario, "redis-outage");
    receiveOnAll(scenario, LiveEventScenario.NEWEST_PRICE, LiveEventScenario.PRICE);

    assertThat(scenario.violatedGuarantees()).containsExactly(IN_ORDER);
  }

  @ForEachSeed
  void shouldAllowAnyOrderAcrossPublishers(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    publish(scenario, LiveEventScenario.FIRST, 9_100, LiveEventScenario.PRICE, "last");
    publish(scenario, LiveEventScenario.SECOND, 9_101, LiveEventScenario.PRICE, "last");
    receiveOnAll(scenario, 9_101, LiveEventScenario.PRICE);
    receiveOnAll(scenario, 9_100, LiveEventScenario.PRICE);
    scenario.events.add(
        new Event.Watch(scenario.tick(), LiveEventScenario.LATE, List.of(LiveEventScenario.ROOM)));
    receive(scenario, LiveEventScenario.LATE, 9_100, LiveEventScenario.PRICE);

    assertThat(scenario.violatedGuarantees()).isEmpty();
  }

  // --- latest value

  @ForEachSeed
  void shouldDetectSubscriberMissingLatestValue(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.remove(
        LiveEventScenario.indexOfReceived(
            scenario, LiveEventScenario.SECOND, LiveEventScenario.NEWEST_PRICE));

    assertThat(scenario.violatedGuarantees()).containsExactly(NEWEST);
  }

  @ForEachSeed
  void shouldDetectLateJoinerMissingValue(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.remove(
        LiveEventScenario.indexOfReceived(
            scenario, LiveEventScenario.LATE, LiveEventScenario.NEWEST_CURSOR));

    assertThat(scenario.violatedGuarantees()).containsExactly(NEWEST);
  }

  @ForEachSeed
  void shouldDetectDivergedSubscribers(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    publish(scenario, LiveEventScenario.FIRST, 9_100, LiveEventScenario.PRICE, "last");
    publish(scenario, LiveEventScenario.SECOND, 9_101, LiveEventScenario.PRICE, "last");
    receiveOnAll(scenario, 9_101, LiveEventScenario.PRICE);
    receive(scenario, LiveEventScenario.FIRST, 9_100, LiveEventScenario.PRICE);

    assertThat(scenario.violatedGuarantees()).containsExactly(NEWEST);
  }

  @ForEachSeed
  void shouldIgnoreValueNeverEchoedToPublisher(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    publish(scenario, LiveEventScenario.FIRST, 9_100, LiveEventScenario.PRICE, "last");

    assertThat(scenario.violatedGuarantees()).isEmpty();
  }

  @ForEachSeed
  void shouldAllowValueLossOnlyAfterInMemoryStateLoss(long seed) {
    for (String fault : List.of("redis-flush", "kill-redis", "kill")) {
      HistoryScenario scenario = HistoryScenario.of(seed);
      fault(scenario, fault);
      connect(scenario, 5_100, LiveEventScenario.MEMBERS.getFirst());
      assertThat(scenario.violatedGuarantees()).as(fault).isEmpty();
    }
    for (String fault : List.of("kill-gateway", "pause-redis", "net-cut", "rolling")) {
      HistoryScenario scenario = HistoryScenario.of(seed);
      fault(scenario, fault);
      connect(scenario, 5_100, LiveEventScenario.MEMBERS.getFirst());
      assertThat(scenario.violatedGuarantees()).as(fault).containsExactly(NEWEST);
    }
  }

  @ForEachSeed
  void shouldRequireValuePublishedAfterStateLoss(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    fault(scenario, "redis-flush");
    publish(scenario, LiveEventScenario.FIRST, 9_100, LiveEventScenario.PRICE, "last");
    receiveOnAll(scenario, 9_100, LiveEventScenario.PRICE);
    connect(scenario, 5_100, LiveEventScenario.MEMBERS.getFirst());

    assertThat(scenario.violatedGuarantees()).containsExactly(NEWEST);
  }

  @ForEachSeed
  void shouldDetectStaleValueOfClosedConnection(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(new Event.Closed(scenario.tick(), LiveEventScenario.FIRST, 1006, "cut"));
    scenario.pause(60);

    assertThat(scenario.violatedGuarantees()).isEmpty();

    scenario.pause(60);

    assertThat(scenario.violatedGuarantees()).containsExactly(NEWEST);
  }

  @ForEachSeed
  void shouldNotRequireExpiryEventForRemovedMember(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    removeGuest(scenario);
    scenario.events.add(
        new Event.RoomChangeReceived(
            scenario.tick(), LiveEventScenario.GUESTS, LiveEventScenario.ROOM, "removed"));
    scenario.events.add(new Event.Closed(scenario.tick(), LiveEventScenario.FIRST, 1006, "cut"));
    receive(scenario, LiveEventScenario.SECOND, Event.FOREIGN, LiveEventScenario.CURSOR);
    receive(scenario, LiveEventScenario.LATE, Event.FOREIGN, LiveEventScenario.CURSOR);
    scenario.pause(120);

    assertThat(scenario.violatedGuarantees()).isEmpty();
  }

  // --- after removal

  private static void removeGuest(HistoryScenario scenario) {
    scenario.events.add(
        new Event.MembershipRequest(
            scenario.tick(), 4_000, false, LiveEventScenario.ROOM, LiveEventScenario.GUEST));
    scenario.events.add(new Event.MembershipResult(scenario.tick(), 4_000, true, "204"));
  }

  @ForEachSeed
  void shouldDetectEventDeliveredToRemovedMember(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    removeGuest(scenario);
    scenario.pause(3);
    publish(scenario, LiveEventScenario.FIRST, 9_100, "heart", "");
    receive(scenario, LiveEventScenario.GUESTS, 9_100, "heart");

    assertThat(scenario.violatedGuarantees()).containsExactly(LEFT);
  }

  @ForEachSeed
  void shouldAllowLateDeliveryOfEventPublishedInGracePeriod(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    removeGuest(scenario);
    scenario.pause(1);
    publish(scenario, LiveEventScenario.FIRST, 9_100, "heart", "");
    scenario.pause(30);
    receive(scenario, LiveEventScenario.GUESTS, 9_100, "heart");

    assertThat(scenario.violatedGuarantees()).isEmpty();
  }

  @ForEachSeed
  void shouldDetectEventDeliveredToNonMember(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    receive(scenario, scenario.connOf(HistoryScenario.SINGLE_ROOM_USER), Event.FOREIGN, "watchers");

    assertThat(scenario.violatedGuarantees()).containsExactly(LEFT);
  }
}
