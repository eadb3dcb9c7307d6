package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.Keep;
import io.kodama.client.frame.LiveEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LiveEventsIT extends ClientFixture {

  /** Records live events, except watcher counts. */
  private static final class RecordingEventListener implements LiveEventListener {

    final List<LiveEvent> events = new CopyOnWriteArrayList<>();
    final List<String> rejections = new CopyOnWriteArrayList<>();

    @Override
    public void onEvent(LiveEvent event) {
      if (!event.name().equals("watchers")) {
        events.add(event);
      }
    }

    @Override
    public void onRefused(String roomId, @Nullable String name, RefusedException reason) {
      rejections.add(roomId + " " + name + " " + reason.code());
    }

    List<String> received() {
      return events.stream().map(event -> event.name() + " " + event.data()).toList();
    }

    void awaitReceived(String... expected) {
      await().untilAsserted(() -> assertThat(received()).containsExactly(expected));
    }
  }

  private void awaitWatched(String... rooms) {
    await()
        .untilAsserted(
            () ->
                assertThat(server.events().watchedBy(server.connection())).containsExactly(rooms));
  }

  @Test
  void shouldReceiveRoomEventsWithSender() {
    KodamaClient client = connectAndAwaitOnline(builder());
    RecordingEventListener listener = new RecordingEventListener();
    client.watch("a", listener);
    awaitWatched("a");

    assertThat(client.sendEvent("a", "heart", " {\"x_y\": [0.25, null, \"桜\"]} ")).isTrue();
    client.sendEvent("b", "heart", "1");
    await().untilAsserted(() -> assertThat(listener.events).hasSize(1));
    server.events().publish("a", "price", "101.5", Keep.LAST);

    listener.awaitReceived("heart {\"x_y\":[0.25,null,\"桜\"]}", "price 101.5");
    assertThat(listener.events.getFirst().from()).isEqualTo("session-1");
    assertThat(listener.events.getFirst().userId()).isEqualTo("me");
    assertThat(listener.events.getLast().userId()).isNull();
    assertThat(listener.events.getLast().keep()).isEqualTo(Keep.LAST);
  }

  @Test
  void shouldShareOneSubscriptionAmongListeners() {
    KodamaClient client = connectAndAwaitOnline(builder());
    RecordingEventListener one = new RecordingEventListener();
    RecordingEventListener other = new RecordingEventListener();
    Watch watch = client.watch("a", one);
    Watch second = client.watch("a", other);
    client.watch("b", one);
    awaitWatched("a", "b");

    watch.close();
    watch.close();
    server.events().publish("a", "goal", "1", null);
    server.events().publish("b", "goal", "2", null);
    other.awaitReceived("goal 1");
    one.awaitReceived("goal 2");

    second.close();
    awaitWatched("b");
  }

  @Test
  void shouldDeliverOnlyRetainedValuesToLateListener() {
    KodamaClient client = connectAndAwaitOnline(builder());
    RecordingEventListener first = new RecordingEventListener();
    Watch watch = client.watch("a", first);
    awaitWatched("a");
    server.events().publish("a", "price", "1", Keep.LAST);
    server.events().publish("a", "heart", "1", null);
    server.events().publish("a", "price", "2", Keep.LAST);
    first.awaitReceived("price 1", "heart 1", "price 2");

    RecordingEventListener later = new RecordingEventListener();
    client.watch("a", later);
    later.awaitReceived("price 2");
    watch.close();
    RecordingEventListener last = new RecordingEventListener();
    client.watch("a", last);
    last.awaitReceived("price 2");
    assertThat(server.receivedFrames(ClientFrame.Watch.class)).hasSize(1);

    client.watch("b", last);
    awaitWatched("a", "b");
    client.sendEvent("b", "end", "0");
    last.awaitReceived("price 2", "end 0");
  }

  @Test
  void shouldRestoreSubscriptionsAndValuesAfterReconnect() {
    KodamaClient client = connectAndAwaitOnline(builder());
    RecordingEventListener listener = new RecordingEventListener();
    client.watch("a", listener);
    awaitWatched("a");
    client.sendEvent("a", "cursor", "7", Keep.HERE);
    listener.awaitReceived("cursor 7");
    server.events().publish("a", "price", "1", Keep.LAST);
    listener.awaitReceived("cursor 7", "price 1");

    server.events().expireRetained();
    server.connection().drop();

    await()
        .untilAsserted(
            () ->
                assertThat(listener.received().subList(2, listener.received().size()))
                    .containsExactlyInAnyOrder("cursor null", "price null", "cursor 7"));
    assertThat(listener.events.getLast().from()).isEqualTo("session-2");
  }

  @Test
  void shouldReportRejectedSubscriptionsAndEvents() {
    // Connect after both calls, so that the server receives and rejects the unknown room once.
    CompletableFuture<AccessToken> token = new CompletableFuture<>();
    KodamaClient client = connect(builder(need -> token.get()));
    RecordingEventListener listener = new RecordingEventListener();
    client.watch("elsewhere", listener);
    client.watch("a", listener);
    token.complete(new AccessToken("token", null));
    await().untilAsserted(() -> assertThat(listener.rejections).hasSize(1));
    awaitWatched("a");

    setBehaviour(
        new FakeServerBehaviour() {
          private final AtomicInteger events = new AtomicInteger();

          @Override
          public boolean onFrame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Event event && events.incrementAndGet() <= 3) {
              connection.send(
                  FakeConnection.frame("error")
                      .put("code", event.keep() == null ? "not_allowed" : "rate_limited")
                      .put("room_id", event.roomId())
                      .put("name", event.name())
                      .put("retry_after_ms", 20));
              return false;
            }
            return true;
          }
        });
    client.sendEvent("a", "heart", "1");
    client.sendEvent("b", "heart", "1");
    client.sendEvent("a", "cursor", "1", Keep.HERE);

    listener.awaitReceived("cursor 1");
    assertThat(listener.rejections)
        .containsExactly("elsewhere null NOT_FOUND", "a heart NOT_ALLOWED");
    assertThat(recorder.errors)
        .singleElement()
        .isInstanceOfSatisfying(
            RefusedException.class,
            refused -> {
              assertThat(refused.code()).isEqualTo(ErrorCode.NOT_ALLOWED);
              assertThat(refused).hasMessageContaining("event heart in room b");
            });
  }

  @Test
  void shouldRejectInvalidEventsAndTooManyRoomsLocally() {
    KodamaClient client = connectAndAwaitOnline(builder());
    for (String data : List.of("", "{", "1 2", "{}}", "a", "\"" + "a".repeat(70_000) + "\"")) {
      assertThatThrownBy(() -> client.sendEvent("a", "cursor", data, Keep.HERE))
          .isInstanceOf(IllegalArgumentException.class);
    }
    for (int i = 0; i < 100; i++) {
      client.watch("room" + i, new RecordingEventListener());
    }
    assertThatThrownBy(() -> client.watch("a", new RecordingEventListener()))
        .isInstanceOf(IllegalStateException.class);
    assertThat(server.receivedFrames(ClientFrame.Event.class)).isEmpty();
  }

  @Test
  void shouldReportEventListenerExceptionToClientListener() {
    KodamaClient client = connectAndAwaitOnline(builder());
    client.watch(
        "a",
        event -> {
          throw new IllegalStateException("cannot take " + event.name());
        });

    await()
        .untilAsserted(
            () ->
                assertThat(recorder.errors)
                    .singleElement()
                    .extracting(Throwable::getMessage)
                    .isEqualTo("cannot take watchers"));
  }
}
