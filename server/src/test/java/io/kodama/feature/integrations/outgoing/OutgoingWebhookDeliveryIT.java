package io.kodama.feature.integrations.outgoing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.AddResult;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.ConfirmResult;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.OutgoingWebhook;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.PauseReason;
import io.kodama.model.DraftBuilder;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.StreamState;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.StandardWebhook;
import io.kodama.platform.outbound.TestWebhookReceiver;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests outgoing webhooks with a real database and receiver. The test drives the clock and the
 * polls.
 */
class OutgoingWebhookDeliveryIT {

  private static final String HOOK = "/hook";

  private final AtomicLong ids = new AtomicLong(1_000);
  private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

  @AutoClose private final ChatDatabase database = TestPostgres.migrated();
  @AutoClose private final TestWebhookReceiver receiver = new TestWebhookReceiver();
  @AutoClose private final Metrics metrics = new Metrics();

  private final OutgoingWebhookStore webhooks = new OutgoingWebhookStore(database, null);
  private final RoomStore rooms = new PostgresRoomStore(database);
  private final MessageStore messages = new PostgresMessageStore(database, ids::incrementAndGet);
  private final MessageChangeStore changes = new PostgresMessageChangeStore(database);
  private final OutgoingWebhookDispatcher dispatcher =
      new OutgoingWebhookDispatcher(
          new OutgoingWebhookDispatcher.Ports(webhooks, messages, changes, metrics),
          new BoundedHttpClient(Duration.ofMinutes(5)),
          new EgressPolicy(List.of(IpNetwork.parse("127.0.0.1"))),
          () -> now);
  private final ScheduledJob job =
      TestJobs.manual(() -> now).process(OutgoingWebhookDispatcher.JOB, database, dispatcher);

  private final UserId ann = user();
  private final UserId bob = user();
  private final RoomId room = group(ann);

  @AfterEach
  void finishTurns() {
    receiver.release();
    TestJobs.run(job);
    dispatcher.close();
  }

  private UserId user() {
    UserId id = new UserId(ids.incrementAndGet());
    new UserStore(database).createAll(List.of(new NewUser(id, "u" + id, "u", null, now)));
    return id;
  }

  private RoomId group(UserId owner) {
    RoomId id = new RoomId(ids.incrementAndGet());
    rooms.create(new NewRoom(id, RoomType.GROUP, "group", owner, List.of(), now));
    return id;
  }

  private long add(RoomId in, UserId owner, String path) {
    rooms.putMember(in, owner, Role.ADMIN, now);
    OutgoingWebhook listener =
        new OutgoingWebhook(
            ids.incrementAndGet(), in, receiver.url(path), owner, now, null, 0, null);
    assertThat(webhooks.add(listener, StandardWebhook.newSecret(), Actor.OPERATOR))
        .isEqualTo(AddResult.DONE);
    return listener.id();
  }

  private void send(RoomId in, UserId author, String text) {
    messages.append(List.of(new DraftBuilder(in, author, text, now).build()));
  }

  private void send(String text) {
    send(room, ann, text);
  }

  private void change(Change change) {
    changes.apply(
        List.of(
            new MessageChangeStore.ChangeRequest(room, 1, ann, change, true, Instant.EPOCH, now)));
  }

  private void confirm(long id) {
    assertThat(webhooks.confirm(id, room, ann, Actor.OPERATOR, now)).isEqualTo(ConfirmResult.DONE);
  }

  /** Advances the clock and performs every delivery that is due. */
  private void deliverAfter(Duration time) throws InterruptedException {
    now = now.plus(time);
    TestJobs.run(job);
  }

  private void deliver() throws InterruptedException {
    deliverAfter(Duration.ZERO);
  }

  private List<String> received() {
    return receiver.requests(HOOK).stream()
        .map(request -> request.body().at("/data/content").asText())
        .toList();
  }

  private OutgoingWebhook state() {
    return webhooks.list(room).getFirst();
  }

  @Test
  void shouldDeliverABacklogInOrder() throws Exception {
    add(room, ann, HOOK);
    List<String> texts = IntStream.range(0, 45).mapToObj(i -> "m" + i).toList();
    texts.forEach(this::send);

    deliver();

    assertThat(received()).isEqualTo(texts);
  }

  @Test
  void shouldSendNothingBetweenLossOfAccessAndConfirmation() throws Exception {
    long id = add(room, bob, HOOK);
    send("before");
    deliver();

    rooms.removeMember(room, bob, now);
    send("after");
    change(new Change.Edit("edited", null));
    deliver();
    assertThat(webhooks.confirm(id, room, bob, Actor.OPERATOR, now))
        .isEqualTo(ConfirmResult.NOT_ADMIN);
    rooms.putMember(room, bob, Role.ADMIN, now);
    deliverAfter(Duration.ofDays(3));
    assertThat(received()).containsExactly("before");

    confirm(id);
    deliver();
    assertThat(received()).containsExactly("before", "after", "edited");
  }

  @Test
  void shouldStopMidBatchWhenOwnerLosesAccess() throws Exception {
    long id = add(room, bob, HOOK);
    receiver.hold(HOOK);
    send("one");
    send("two");
    TestJobs.dispatch(job);
    await().until(() -> received().size() == 1);

    rooms.removeMember(room, bob, now);
    change(new Change.Edit("edited", null));
    receiver.release();
    deliverAfter(Duration.ZERO);
    deliverAfter(Duration.ofHours(1));
    assertThat(received()).containsExactly("one");

    confirm(id);
    deliver();
    assertThat(received()).containsExactly("one", "two", "edited");
  }

  @Test
  void shouldNeitherRetryNorRedeliverWhilePaused() throws Exception {
    long id = add(room, bob, HOOK);
    receiver.respondWith(HOOK, 500);
    send("skipped");
    deliverAfter(Duration.ofDays(2));
    send("retried");
    deliver();
    assertThat(received()).containsExactly("skipped", "retried");

    rooms.putMember(room, bob, Role.MEMBER, now);
    receiver.respondWith(HOOK, 204);
    assertThat(webhooks.failedDeliveries().markForRedelivery(id, room)).isTrue();
    deliverAfter(Duration.ofHours(1));
    assertThat(received()).hasSize(2);

    confirm(id);
    deliver();
    assertThat(received()).containsExactly("skipped", "retried", "retried", "skipped");
  }

  @Test
  void shouldPauseOnGoneAndRetryBacklogAfterConfirmation() throws Exception {
    long id = add(room, ann, HOOK);
    receiver.respondWith(HOOK, 410);
    send("one");
    deliver();
    deliverAfter(Duration.ofDays(3));
    assertThat(received()).hasSize(1);
    assertThat(state().paused()).isEqualTo(PauseReason.GONE);

    receiver.respondWith(HOOK, 404);
    confirm(id);
    deliver();
    assertThat(state().paused()).isNull();
    assertThat(state().skipped()).isZero();
    receiver.respondWith(HOOK, 204);
    deliverAfter(Duration.ofSeconds(5));
    assertThat(received()).containsExactly("one", "one", "one");
  }

  @Test
  void shouldCountEachAttemptByOutcome() throws Exception {
    metrics.register(WebhookOutcome.ATTEMPTS);
    add(room, ann, HOOK);
    send("delivered");
    deliver();
    receiver.respondWith(HOOK, 500);
    send("postponed, then skipped");
    deliver();
    deliverAfter(Duration.ofDays(2));
    receiver.respondWith(HOOK, 410);
    send("gone");
    deliver();

    assertThat(metrics.scrape().lines())
        .contains(
            "kodama_webhooks_outgoing_total{outcome=\"delivered\"} 1.0",
            "kodama_webhooks_outgoing_total{outcome=\"postponed\"} 1.0",
            "kodama_webhooks_outgoing_total{outcome=\"skipped\"} 1.0",
            "kodama_webhooks_outgoing_total{outcome=\"gone\"} 1.0");
  }

  @Test
  void shouldSendAStreamedAnswerOnceWithItsFinalText() throws Exception {
    add(room, ann, HOOK);
    messages.append(
        List.of(
            new DraftBuilder(room, ann, "…", now)
                .extras(MessageExtras.NONE.withStream(new StreamState.Open()))
                .build()));
    send("later");
    change(new Change.React("x", true));
    deliver();
    change(new Change.FinishStream("final", List.of(), null, null, false));
    deliver();

    assertThat(received()).containsExactly("later", "final");
    assertThat(receiver.requests(HOOK))
        .allMatch(request -> request.body().get("type").asText().equals("message.created"));
  }

  private void respondWithRetryAfter(String value) {
    receiver.handle(
        HOOK,
        call -> {
          call.getResponseHeaders().add("Retry-After", value);
          call.sendResponseHeaders(429, -1);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"600", "Thu, 01 Jan 2026 00:10:00 GMT"})
  void shouldHonourRetryAfter(String value) throws Exception {
    add(room, ann, HOOK);
    respondWithRetryAfter(value);
    send("one");
    deliver();

    deliverAfter(Duration.ofSeconds(599));
    assertThat(received()).hasSize(1);
    deliverAfter(Duration.ofSeconds(1));
    assertThat(received()).hasSize(2);
  }

  @Test
  void shouldHonourRetryAfterOfAnEventThatIsSkipped() throws Exception {
    add(room, ann, HOOK);
    respondWithRetryAfter("600");
    send("one");
    send("two");

    deliverAfter(Duration.ofDays(2));
    assertThat(received()).containsExactly("one");
    deliverAfter(Duration.ofMinutes(10));
    assertThat(received()).containsExactly("one", "two");
  }

  @Test
  void shouldGiveAChangeItsOwnTimestampOnEveryAttempt() throws Exception {
    add(room, ann, HOOK);
    Instant sent = now;
    send("one");
    deliverAfter(Duration.ofDays(2));
    Instant edited = now;
    change(new Change.Edit("edited", null));
    receiver.respondWith(HOOK, 500);
    deliverAfter(Duration.ofMinutes(1));
    receiver.respondWith(HOOK, 204);
    deliverAfter(Duration.ofMinutes(1));
    // The database's clock dates the changes that have no time of their own.
    Instant beforeReaction = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    change(new Change.React("x", true));
    deliver();
    change(new Change.Delete());
    deliver();

    List<Instant> times =
        receiver.requests(HOOK).stream()
            .map(request -> Instant.parse(request.body().get("timestamp").asText()))
            .toList();
    assertThat(times).hasSize(5).startsWith(sent, edited, edited);
    assertThat(times.subList(3, 5)).allMatch(time -> !time.isBefore(beforeReaction));
  }

  @Test
  void shouldNotLetSlowReceiversDelayOtherRoomsOrOwners() throws Exception {
    receiver.hold("/slow");
    RoomId crowded = room;
    for (int i = 0; i < 4; i++) {
      crowded = group(bob);
      for (int n = 1; n < OutgoingWebhookStore.MAX_WEBHOOKS_PER_ROOM; n++) {
        add(crowded, bob, "/slow");
      }
      send(crowded, bob, "slow");
    }
    TestJobs.dispatch(job);

    RoomId quiet = group(bob);
    add(quiet, bob, HOOK);
    add(crowded, ann, HOOK);
    add(room, ann, HOOK);
    send(quiet, bob, "same owner, other room");
    send(crowded, bob, "same room, other owner");
    send("other room and owner");

    await()
        .until(
            () -> {
              TestJobs.dispatch(job);
              return received().size() == 3;
            });
    assertThat(receiver.requests("/slow")).hasSizeLessThan(WebhookDeliverySlots.MAX_PER_OWNER);
    receiver.release();
    deliver();
    assertThat(receiver.requests("/slow"))
        .hasSize(5 * (OutgoingWebhookStore.MAX_WEBHOOKS_PER_ROOM - 1));
  }

  @Test
  void shouldListABatchThatWasSetAsideAndDeliverLaterEvents() throws InterruptedException {
    long id = add(room, ann, HOOK);
    send("delivered");
    deliver();
    send("skipped");
    change(new Change.Edit("edited", null));
    assertThat(dispatcher.backlog(now))
        .extracting(Backlog::size, Backlog::nextDue)
        .containsExactly(2L, now);

    dispatcher.claim(now, now.plusSeconds(1), 1).forEach(dispatcher::setAside);
    send("later");
    deliver();

    assertThat(received()).hasSize(2);
    assertThat(webhooks.failedDeliveries().list(id, room))
        .extracting(failed -> failed.seq())
        .containsExactly(1L, 2L);
    assertThat(dispatcher.backlog(now)).isEqualTo(Backlog.EMPTY);
  }
}
