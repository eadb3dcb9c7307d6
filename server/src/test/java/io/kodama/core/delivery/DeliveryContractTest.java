package io.kodama.core.delivery;

import static io.kodama.core.delivery.Hints.COMMITTED;
import static io.kodama.core.delivery.Hints.OTHER_ROOM;
import static io.kodama.core.delivery.Hints.ROOM;
import static io.kodama.core.delivery.Hints.USER;
import static io.kodama.core.delivery.Hints.message;
import static io.kodama.core.delivery.Hints.messages;
import static io.kodama.core.delivery.Hints.room;
import static io.kodama.core.delivery.Soon.soon;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.Refusal;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.redis.ManualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract for every delivery implementation, between one publisher and one gateway. */
public abstract class DeliveryContractTest {

  protected static final String GATEWAY = "gateway-1-7f3a";

  /** More than the buffer holds for a stalled receiver. */
  private static final int TOO_MANY_BYTES = 40 << 20;

  private static final Duration BOUND = Duration.ofSeconds(2);

  protected final RecordingReceiver receiver = new RecordingReceiver();

  /** Returns the delivery under test, the same instance on every call within a test. */
  protected abstract Delivery delivery();

  /** Returns the inbox of {@link #GATEWAY}, not yet open. */
  protected abstract DeliveryInbox inbox();

  /** Returns the clock and scheduler of the delivery and the inbox. */
  protected abstract ManualTime time();

  /** Waits until the threads that call the receiver are finished with the closed inbox. */
  protected abstract void awaitInboxStopped();

  @Test
  void shouldBringMessagesAsTheyWereCommitted() {
    open(ROOM, OTHER_ROOM);
    List<Message> committed =
        List.of(
            message(ROOM, 1, "a"),
            message(ROOM, 2, "木霊\n" + "🌲".repeat(3999)),
            new Message(
                OTHER_ROOM,
                Long.MAX_VALUE,
                new MessageId(1),
                new UserId(Long.MAX_VALUE),
                UUID.fromString("ffffffff-ffff-4fff-bfff-ffffffffffff"),
                "x-1.a_b",
                "\"\\\u0001",
                Instant.ofEpochMilli(0)));

    join(delivery().committed(committed, COMMITTED));

    soon().until(() -> receiver.messages().size() == committed.size());
    assertThat(receiver.messages()).isEqualTo(committed);
    assertThat(receiver.heard)
        .allSatisfy(
            call ->
                assertThat(((RecordingReceiver.Heard) call).committedAt()).isEqualTo(COMMITTED));
  }

  @Test
  void shouldBringEverythingElseAsItWasSaid() {
    open(ROOM);
    List<Object> said =
        List.of(
            new RoomSignal.ReadMoved(ROOM, USER, 4_000_000_000L),
            new RoomSignal.ReadAgain(ROOM, USER, 7),
            new RoomSignal.MarkedUnread(ROOM, USER, 4_000_000_000L, 3),
            new RoomSignal.Typing(ROOM, USER, true),
            new RoomSignal.Changed(ROOM, 4_000_000_000L),
            new RoomSignal.Typing(ROOM, USER, false),
            new RoomChange.MembersAdded(room(ROOM, "杉"), users(1, 1000)),
            new RoomChange.MembersAdded(
                new Room(ROOM, RoomType.DIRECT, null, 2, 0, 0, COMMITTED), users(1, 2)),
            new RoomChange.MembersRemoved(OTHER_ROOM, users(5, 6)),
            new RoomChange.RoleChanged(ROOM, USER, Role.ADMIN),
            new RoomChange.Updated(room(ROOM, "")),
            new RoomChange.Deleted(ROOM),
            new StateChange(USER, StateChange.Topic.THREADS, OTHER_ROOM),
            new StateChange(USER, StateChange.Topic.SAVED, null),
            new Directive.DraftRefused(Long.MAX_VALUE, ROOM, new UUID(3, 4), Refusal.UNSTORABLE),
            new Directive.Replaced(17));

    said.forEach(word -> join(say(word)));

    soon().until(() -> receiver.heard.size() == said.size());
    assertThat(receiver.heard).isEqualTo(said);
  }

  @Test
  void shouldKeepTheOrderOfCallsOfWhateverKind() {
    open(ROOM);
    List<Object> said = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      said.add(new RecordingReceiver.Heard(messages(ROOM, 10 * i + 1, 10 * i + 11), COMMITTED));
      said.add(new RoomSignal.ReadMoved(ROOM, USER, i));
      said.add(new RoomChange.RoleChanged(ROOM, new UserId(i + 1), Role.MEMBER));
      said.add(new Directive.Replaced(i));
    }

    List<CompletableFuture<Void>> stages = said.stream().map(this::say).toList();

    stages.forEach(DeliveryContractTest::join);
    soon().until(() -> receiver.heard.size() == said.size());
    assertThat(receiver.heard).isEqualTo(said);
  }

  @Test
  void shouldCallTheReceiverFromOneThreadAtATime() throws Exception {
    open(ROOM);
    List<Thread> saying =
        IntStream.range(0, 4)
            .mapToObj(
                thread ->
                    Thread.ofVirtual()
                        .start(
                            () -> {
                              for (int i = 0; i < 100; i++) {
                                say(new RoomSignal.ReadMoved(ROOM, new UserId(thread + 1), i));
                              }
                            }))
            .toList();
    for (Thread thread : saying) {
      thread.join();
    }

    soon().until(() -> receiver.heard.size() == 400);
    assertThat(receiver.overlaps).hasValue(0);
    for (int thread = 1; thread <= 4; thread++) {
      UserId user = new UserId(thread);
      assertThat(receiver.heard.stream().map(RoomSignal.ReadMoved.class::cast))
          .filteredOn(signal -> signal.userId().equals(user))
          .extracting(RoomSignal.ReadMoved::seq)
          .isSorted()
          .hasSize(100);
    }
  }

  @Test
  void shouldCompleteAChangeWhenItIsApplied() {
    open(ROOM);
    CompletableFuture<Void> applied = new CompletableFuture<>();
    receiver.applied = applied;

    CompletableFuture<Void> changed = say(new RoomChange.Deleted(ROOM));

    soon().until(() -> !receiver.heard.isEmpty());
    applyMarkerChange();
    assertThat(changed).isNotDone();
    applied.complete(null);

    join(changed);
  }

  @Test
  void shouldCompleteAChangeAfterTwoSecondsWhenItIsNotApplied() {
    open(ROOM);
    receiver.applied = new CompletableFuture<>();
    CompletableFuture<Void> changed = say(new RoomChange.Deleted(ROOM));
    soon().until(() -> !receiver.heard.isEmpty());

    time().advance(BOUND.minusMillis(1));
    applyMarkerChange();
    assertThat(changed).isNotDone();
    time().advance(Duration.ofMillis(200));

    join(changed);
  }

  @Test
  void shouldCountAChangeThatFailsAsAPossibleLoss() {
    open(ROOM);
    receiver.applied = CompletableFuture.failedFuture(new IllegalStateException("as told"));

    join(say(new RoomChange.Deleted(ROOM)));

    soon().until(() -> receiver.losses.get() == 1);
  }

  @Test
  void shouldGoOnAfterAReceiverThatThrowsAndTellItOfAPossibleLoss() {
    open(ROOM);
    receiver.failure = new IllegalStateException("as told");

    say(new RoomSignal.Typing(ROOM, USER, true));
    soon().until(() -> receiver.losses.get() == 1);
    say(new RoomSignal.Typing(ROOM, USER, false));

    soon().until(() -> receiver.heard.size() == 2);
    assertThat(receiver.losses).hasValue(1);
  }

  @Test
  void shouldNotTellOfALossWithoutOne() {
    open(ROOM);
    for (int seq = 1; seq < 200; seq++) {
      say(new RecordingReceiver.Heard(messages(ROOM, seq, seq + 1), COMMITTED));
    }

    soon().until(() -> receiver.messages().size() == 199);
    assertNoLoss();
  }

  @Test
  void shouldDropWhenTheReceiverStandsStillAndTellItOnceItGoesOn() {
    open(ROOM);
    receiver.stall();
    String content = "w".repeat(4000);
    int sent = TOO_MANY_BYTES / 4000;
    for (int from = 1; from <= sent; from += 100) {
      List<Message> some =
          IntStream.range(from, from + 100).mapToObj(seq -> message(ROOM, seq, content)).toList();
      CompletableFuture<Void> told = say(new RecordingReceiver.Heard(some, COMMITTED));
      letPass(told);
    }
    assertThat(receiver.losses).hasValue(0);

    receiver.goOn();

    soon().until(() -> receiver.losses.get() == 1);
    assertThat(receiver.messages().size()).isPositive().isLessThan(sent);
    assertThat(receiver.messages()).extracting(Message::seq).isSorted();
    Message next = message(ROOM, sent + 1);
    join(delivery().committed(List.of(next), COMMITTED));
    soon().until(() -> receiver.messages().getLast().equals(next));
    assertThat(receiver.messages()).containsOnlyOnce(next);
  }

  @Test
  void shouldHearOfARoomThatWasSubscribedToAgain() {
    open(ROOM);
    inbox().unsubscribe(List.of(ROOM));
    join(inbox().subscribe(List.of(ROOM, ROOM)));
    join(inbox().subscribe(List.of(ROOM)));
    join(inbox().subscribe(List.of()));

    join(delivery().committed(messages(ROOM, 1, 2), COMMITTED));

    soon().until(() -> !receiver.heard.isEmpty());
  }

  @Test
  void shouldCompleteAtOnceWithoutAnyGateway() {
    for (Object word : oneOfEach()) {

      join(say(word));
    }
    join(delivery().committed(List.of(), COMMITTED));
  }

  @Test
  void shouldNotMindADirectiveToAGatewayThatIsGone() {
    open(ROOM);

    join(delivery().direct("gateway-0-dead", new Directive.Replaced(1)));

    assertThat(receiver.heard).isEmpty();
  }

  @Test
  void shouldBeReadyWhileOpen() {
    assertThat(inbox().gatewayId()).isEqualTo(GATEWAY);
    assertThat(inbox().isReady()).isFalse();
    open(ROOM);
    assertThat(inbox().isReady()).isTrue();

    inbox().close();
    inbox().close();

    assertThat(inbox().isReady()).isFalse();
  }

  @Test
  void shouldRefuseToBeOpenedTwice() {
    open();

    assertThat(inbox().open(new RecordingReceiver()).toCompletableFuture())
        .isCompletedExceptionally();
  }

  @Test
  void shouldSayNothingAfterItWasClosed() {
    open(ROOM);
    receiver.stall();
    say(new RoomSignal.Typing(ROOM, USER, true));
    say(new RoomSignal.Typing(ROOM, USER, false));
    soon().until(() -> receiver.caller != null);

    inbox().close();
    receiver.goOn();
    List<CompletableFuture<Void>> late = oneOfEach().stream().map(this::say).toList();

    awaitCompletion(late);
    awaitInboxStopped();
    assertThat(receiver.heard).hasSizeLessThanOrEqualTo(1);
    assertThat(receiver.losses).hasValue(0);
  }

  @Test
  void shouldCompleteEverythingWhenThePublisherIsClosed() {
    open(ROOM);
    receiver.applied = new CompletableFuture<>();
    List<CompletableFuture<Void>> early = oneOfEach().stream().map(this::say).toList();

    delivery().close();
    delivery().close();
    List<CompletableFuture<Void>> late = oneOfEach().stream().map(this::say).toList();

    time().advance(BOUND);
    awaitCompletion(early);
    assertThat(late).allSatisfy(stage -> assertThat(stage).isCompletedExceptionally());
  }

  /**
   * Waits until a hint has left the publisher, in implementations where a stalled receiver allows
   * that.
   */
  protected void letPass(CompletableFuture<Void> told) {}

  /** Opens the inbox and subscribes. */
  protected final void open(RoomId... rooms) {
    CompletableFuture<Void> opened = inbox().open(receiver).toCompletableFuture();
    time().runUntil(opened::isDone);
    join(opened);
    join(inbox().subscribe(List.of(rooms)));
  }

  /** Completes a further change. Its confirmation follows those of all earlier changes. */
  protected final void applyMarkerChange() {
    receiver.applied = CompletableFuture.completedFuture(null);
    join(say(new RoomChange.Deleted(OTHER_ROOM)));
  }

  /** Asserts that no loss has been detected in the hints that were sent so far. */
  protected final void assertNoLoss() {
    applyMarkerChange();
    // An overdue loss is reported before the second marker.
    time().advance(Duration.ofSeconds(3));
    applyMarkerChange();
    assertThat(receiver.losses).hasValue(0);
  }

  protected static List<UserId> users(long first, long last) {
    return IntStream.rangeClosed((int) first, (int) last).mapToObj(UserId::new).toList();
  }

  private static List<Object> oneOfEach() {
    return List.of(
        new RecordingReceiver.Heard(messages(ROOM, 1, 3), COMMITTED),
        new RoomSignal.Typing(ROOM, USER, true),
        new RoomChange.Deleted(ROOM),
        new Directive.Replaced(1));
  }

  private CompletableFuture<Void> say(Object word) {
    CompletionStage<Void> stage =
        switch (word) {
          case RecordingReceiver.Heard(var messages, var at) -> delivery().committed(messages, at);
          case RoomSignal signal -> delivery().signal(signal);
          case RoomChange change -> delivery().changed(change);
          case StateChange change -> delivery().stateChanged(change);
          case Directive directive -> delivery().direct(GATEWAY, directive);
          default -> throw new IllegalArgumentException(word.toString());
        };
    return stage.toCompletableFuture();
  }

  /** Waits until the stages have completed, normally or exceptionally. */
  private static void awaitCompletion(List<CompletableFuture<Void>> stages) {
    soon().until(() -> stages.stream().allMatch(CompletableFuture::isDone));
  }

  protected static void join(CompletionStage<Void> stage) {
    stage.toCompletableFuture().orTimeout(60, SECONDS).join();
  }
}
