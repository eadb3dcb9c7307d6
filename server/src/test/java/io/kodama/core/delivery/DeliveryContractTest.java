package io.kodama.core.delivery;

import static io.kodama.core.delivery.Polling.eventually;
import static io.kodama.core.delivery.TestHints.COMMITTED;
import static io.kodama.core.delivery.TestHints.OTHER_ROOM;
import static io.kodama.core.delivery.TestHints.ROOM;
import static io.kodama.core.delivery.TestHints.USER;
import static io.kodama.core.delivery.TestHints.message;
import static io.kodama.core.delivery.TestHints.messages;
import static io.kodama.core.delivery.TestHints.room;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.DraftRejection;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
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
  private static final int OVERFLOW_BYTES = 40 << 20;

  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(2);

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
  void shouldDeliverCommittedMessagesUnchanged() {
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

    join(delivery().publishMessages(committed, COMMITTED));

    eventually().until(() -> receiver.messages().size() == committed.size());
    assertThat(receiver.messages()).isEqualTo(committed);
    assertThat(receiver.received)
        .allSatisfy(
            call ->
                assertThat(((RecordingReceiver.MessageBatch) call).committedAt())
                    .isEqualTo(COMMITTED));
  }

  @Test
  void shouldDeliverSignalsChangesAndDirectivesUnchanged() {
    open(ROOM);
    List<Object> hints =
        List.of(
            new RoomSignal.ReadMoved(ROOM, USER, 4_000_000_000L),
            new RoomSignal.ReadAgain(ROOM, USER, 7),
            new RoomSignal.MarkedUnread(ROOM, USER, 4_000_000_000L, 3),
            new RoomSignal.Typing(ROOM, USER, true),
            new RoomSignal.MessagesChanged(ROOM, 4_000_000_000L),
            new RoomSignal.Ephemeral(ROOM, USER, "{\"content\":\"木霊\"}"),
            new RoomSignal.Typing(ROOM, USER, false),
            new RoomChange.MembersAdded(room(ROOM, "杉"), users(1, 1000)),
            new RoomChange.MembersAdded(
                new Room(ROOM, RoomType.DIRECT, null, 2, 0, 0, COMMITTED), users(1, 2)),
            new RoomChange.MembersRemoved(OTHER_ROOM, users(5, 6)),
            new RoomChange.RoleChanged(ROOM, USER, Role.ADMIN),
            new RoomChange.Updated(room(ROOM, "")),
            new RoomChange.Updated(room(ROOM, ""), "{\"state\":\"対応中\"}"),
            new RoomChange.Deleted(ROOM),
            new StateChange(USER, StateChange.Topic.THREADS, OTHER_ROOM),
            new StateChange(USER, StateChange.Topic.SAVED, null),
            new ConnectionDirective.DraftRejected(
                Long.MAX_VALUE, ROOM, new UUID(3, 4), DraftRejection.UNSTORABLE),
            new ConnectionDirective.Replaced(17));

    hints.forEach(hint -> join(publish(hint)));

    eventually().until(() -> receiver.received.size() == hints.size());
    assertThat(receiver.received).isEqualTo(hints);
  }

  @Test
  void shouldPreserveOrderAcrossHintTypes() {
    open(ROOM);
    List<Object> hints = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      hints.add(
          new RecordingReceiver.MessageBatch(messages(ROOM, 10 * i + 1, 10 * i + 11), COMMITTED));
      hints.add(new RoomSignal.ReadMoved(ROOM, USER, i));
      hints.add(new RoomChange.RoleChanged(ROOM, new UserId(i + 1), Role.MEMBER));
      hints.add(new ConnectionDirective.Replaced(i));
    }

    List<CompletableFuture<Void>> stages = hints.stream().map(this::publish).toList();

    stages.forEach(DeliveryContractTest::join);
    eventually().until(() -> receiver.received.size() == hints.size());
    assertThat(receiver.received).isEqualTo(hints);
  }

  @Test
  void shouldCallTheReceiverFromOneThreadAtATime() throws Exception {
    open(ROOM);
    List<Thread> publishers =
        IntStream.range(0, 4)
            .mapToObj(
                thread ->
                    Thread.ofVirtual()
                        .start(
                            () -> {
                              for (int i = 0; i < 100; i++) {
                                publish(new RoomSignal.ReadMoved(ROOM, new UserId(thread + 1), i));
                              }
                            }))
            .toList();
    for (Thread thread : publishers) {
      thread.join();
    }

    eventually().until(() -> receiver.received.size() == 400);
    assertThat(receiver.overlaps).hasValue(0);
    for (int thread = 1; thread <= 4; thread++) {
      UserId user = new UserId(thread);
      assertThat(receiver.received.stream().map(RoomSignal.ReadMoved.class::cast))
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

    CompletableFuture<Void> changed = publish(new RoomChange.Deleted(ROOM));

    eventually().until(() -> !receiver.received.isEmpty());
    applyMarkerChange();
    assertThat(changed).isNotDone();
    applied.complete(null);

    join(changed);
  }

  @Test
  void shouldCompleteAChangeAfterTwoSecondsWhenItIsNotApplied() {
    open(ROOM);
    receiver.applied = new CompletableFuture<>();
    CompletableFuture<Void> changed = publish(new RoomChange.Deleted(ROOM));
    eventually().until(() -> !receiver.received.isEmpty());

    time().advance(CHANGE_TIMEOUT.minusMillis(1));
    applyMarkerChange();
    assertThat(changed).isNotDone();
    time().advance(Duration.ofMillis(200));

    join(changed);
  }

  @Test
  void shouldTreatFailedChangeAsPossibleLoss() {
    open(ROOM);
    receiver.applied = CompletableFuture.failedFuture(new IllegalStateException("as told"));

    join(publish(new RoomChange.Deleted(ROOM)));

    eventually().until(() -> receiver.losses.get() == 1);
  }

  @Test
  void shouldContinueAndReportLossWhenReceiverThrows() {
    open(ROOM);
    receiver.failure = new IllegalStateException("as told");

    publish(new RoomSignal.Typing(ROOM, USER, true));
    eventually().until(() -> receiver.losses.get() == 1);
    publish(new RoomSignal.Typing(ROOM, USER, false));

    eventually().until(() -> receiver.received.size() == 2);
    assertThat(receiver.losses).hasValue(1);
  }

  @Test
  void shouldNotReportSpuriousLoss() {
    open(ROOM);
    for (int seq = 1; seq < 200; seq++) {
      publish(new RecordingReceiver.MessageBatch(messages(ROOM, seq, seq + 1), COMMITTED));
    }

    eventually().until(() -> receiver.messages().size() == 199);
    assertNoLoss();
  }

  @Test
  void shouldDropHintsForStalledReceiverAndReportLossOnResume() {
    open(ROOM);
    receiver.stall();
    String content = "w".repeat(4000);
    int sent = OVERFLOW_BYTES / 4000;
    for (int from = 1; from <= sent; from += 100) {
      List<Message> some =
          IntStream.range(from, from + 100).mapToObj(seq -> message(ROOM, seq, content)).toList();
      CompletableFuture<Void> published =
          publish(new RecordingReceiver.MessageBatch(some, COMMITTED));
      awaitPublished(published);
    }
    assertThat(receiver.losses).hasValue(0);

    receiver.resume();

    eventually().until(() -> receiver.losses.get() == 1);
    assertThat(receiver.messages().size()).isPositive().isLessThan(sent);
    assertThat(receiver.messages()).extracting(Message::seq).isSorted();
    Message next = message(ROOM, sent + 1);
    join(delivery().publishMessages(List.of(next), COMMITTED));
    eventually().until(() -> receiver.messages().getLast().equals(next));
    assertThat(receiver.messages()).containsOnlyOnce(next);
  }

  @Test
  void shouldDeliverAfterResubscribing() {
    open(ROOM);
    inbox().unsubscribe(List.of(ROOM));
    join(inbox().subscribe(List.of(ROOM, ROOM)));
    join(inbox().subscribe(List.of(ROOM)));
    join(inbox().subscribe(List.of()));

    join(delivery().publishMessages(messages(ROOM, 1, 2), COMMITTED));

    eventually().until(() -> !receiver.received.isEmpty());
  }

  @Test
  void shouldCompleteImmediatelyWithoutGateways() {
    for (Object hint : oneOfEach()) {

      join(publish(hint));
    }
    join(delivery().publishMessages(List.of(), COMMITTED));
  }

  @Test
  void shouldIgnoreDirectiveToUnknownGateway() {
    open(ROOM);

    join(delivery().sendDirective("gateway-0-dead", new ConnectionDirective.Replaced(1)));

    assertThat(receiver.received).isEmpty();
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
  void shouldRejectSecondOpen() {
    open();

    assertThat(inbox().open(new RecordingReceiver()).toCompletableFuture())
        .isCompletedExceptionally();
  }

  @Test
  void shouldDeliverNothingAfterClose() {
    open(ROOM);
    receiver.stall();
    publish(new RoomSignal.Typing(ROOM, USER, true));
    publish(new RoomSignal.Typing(ROOM, USER, false));
    eventually().until(() -> receiver.caller != null);

    inbox().close();
    receiver.resume();
    List<CompletableFuture<Void>> late = oneOfEach().stream().map(this::publish).toList();

    // The change waits for a reply if it was routed before the gateway's lease was removed.
    time().advance(CHANGE_TIMEOUT);
    awaitCompletion(late);
    awaitInboxStopped();
    assertThat(receiver.received).hasSizeLessThanOrEqualTo(1);
    assertThat(receiver.losses).hasValue(0);
  }

  @Test
  void shouldCompleteAllStagesWhenPublisherIsClosed() {
    open(ROOM);
    receiver.applied = new CompletableFuture<>();
    List<CompletableFuture<Void>> early = oneOfEach().stream().map(this::publish).toList();

    delivery().close();
    delivery().close();
    List<CompletableFuture<Void>> late = oneOfEach().stream().map(this::publish).toList();

    time().advance(CHANGE_TIMEOUT);
    awaitCompletion(early);
    assertThat(late).allSatisfy(stage -> assertThat(stage).isCompletedExceptionally());
  }

  /**
   * Waits until a hint has left the publisher, in implementations where a stalled receiver allows
   * that.
   */
  protected void awaitPublished(CompletableFuture<Void> published) {}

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
    join(publish(new RoomChange.Deleted(OTHER_ROOM)));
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
        new RecordingReceiver.MessageBatch(messages(ROOM, 1, 3), COMMITTED),
        new RoomSignal.Typing(ROOM, USER, true),
        new RoomChange.Deleted(ROOM),
        new ConnectionDirective.Replaced(1));
  }

  private CompletableFuture<Void> publish(Object hint) {
    CompletionStage<Void> stage =
        switch (hint) {
          case RecordingReceiver.MessageBatch(var messages, var at) ->
              delivery().publishMessages(messages, at);
          case RoomSignal signal -> delivery().publishSignal(signal);
          case RoomChange change -> delivery().publishChange(change);
          case StateChange change -> delivery().publishStateChange(change);
          case ConnectionDirective directive -> delivery().sendDirective(GATEWAY, directive);
          default -> throw new IllegalArgumentException(hint.toString());
        };
    return stage.toCompletableFuture();
  }

  /** Waits until the stages have completed, normally or exceptionally. */
  private static void awaitCompletion(List<CompletableFuture<Void>> stages) {
    eventually().until(() -> stages.stream().allMatch(CompletableFuture::isDone));
  }

  protected static void join(CompletionStage<Void> stage) {
    stage.toCompletableFuture().orTimeout(60, SECONDS).join();
  }
}
