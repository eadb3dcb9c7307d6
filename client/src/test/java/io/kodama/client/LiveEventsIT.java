package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.client.fake.Behaviour;
import io.kodama.client.fake.FakeConnection;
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

class LiveEventsIT extends LiveClientFixture {

  /** Records live events, except watcher counts. */
  private static final class Ear implements LiveEventListener {

    final List<LiveEvent> events = new CopyOnWriteArrayList<>();
    final List<String> refusals = new CopyOnWriteArrayList<>();

    @Override
    public void onEvent(LiveEvent event) {
      if (!event.name().equals("watchers")) {
        events.add(event);
      }
    }

    @Override
    public void onRefused(String roomId, @Nullable String name, RefusedException reason) {
      refusals.add(roomId + " " + name + " " + reason.code());
    }

    List<String> heard() {
      return events.stream().map(event -> event.name() + " " + event.data()).toList();
    }

    void awaitHeard(String... expected) {
      await().untilAsserted(() -> assertThat(heard()).containsExactly(expected));
    }
  }

  private void awaitWatched(String... rooms) {
    await()
        .untilAsserted(
            () ->
                assertThat(server.events().watchedBy(server.connection())).containsExactly(rooms));
  }

  @Test
  void shouldHearWhatIsSentToTheRoomAndWhoSentIt() {
    KodamaClient client = online(builder());
    Ear ear = new Ear();
    client.watch("a", ear);
    awaitWatched("a");

    assertThat(client.sendEvent("a", "heart", " {\"x_y\": [0.25, null, \"桜\"]} ")).isTrue();
    client.sendEvent("b", "heart", "1");
    await().untilAsserted(() -> assertThat(ear.events).hasSize(1));
    server.events().tell("a", "price", "101.5", Keep.LAST);

    ear.awaitHeard("heart {\"x_y\":[0.25,null,\"桜\"]}", "price 101.5");
    assertThat(ear.events.getFirst().from()).isEqualTo("session-1");
    assertThat(ear.events.getFirst().userId()).isEqualTo("me");
    assertThat(ear.events.getLast().userId()).isNull();
    assertThat(ear.events.getLast().keep()).isEqualTo(Keep.LAST);
  }

  @Test
  void shouldShareOneListAmongAllListeners() {
    KodamaClient client = online(builder());
    Ear one = new Ear();
    Ear other = new Ear();
    Watch watch = client.watch("a", one);
    Watch second = client.watch("a", other);
    client.watch("b", one);
    awaitWatched("a", "b");

    watch.close();
    watch.close();
    server.events().tell("a", "goal", "1", null);
    server.events().tell("b", "goal", "2", null);
    other.awaitHeard("goal 1");
    one.awaitHeard("goal 2");

    second.close();
    awaitWatched("b");
  }

  @Test
  void shouldTellALaterListenerWhatIsKeptAndNothingElse() {
    KodamaClient client = online(builder());
    Ear first = new Ear();
    Watch watch = client.watch("a", first);
    awaitWatched("a");
    server.events().tell("a", "price", "1", Keep.LAST);
    server.events().tell("a", "heart", "1", null);
    server.events().tell("a", "price", "2", Keep.LAST);
    first.awaitHeard("price 1", "heart 1", "price 2");

    Ear later = new Ear();
    client.watch("a", later);
    later.awaitHeard("price 2");
    watch.close();
    Ear last = new Ear();
    client.watch("a", last);
    last.awaitHeard("price 2");
    assertThat(server.heard(ClientFrame.Watch.class)).hasSize(1);

    client.watch("b", last);
    awaitWatched("a", "b");
    client.sendEvent("b", "end", "0");
    last.awaitHeard("price 2", "end 0");
  }

  @Test
  void shouldGoOnAfterALostConnection() {
    KodamaClient client = online(builder());
    Ear ear = new Ear();
    client.watch("a", ear);
    awaitWatched("a");
    client.sendEvent("a", "cursor", "7", Keep.HERE);
    ear.awaitHeard("cursor 7");
    server.events().tell("a", "price", "1", Keep.LAST);
    ear.awaitHeard("cursor 7", "price 1");

    server.events().forget();
    server.connection().drop();

    await()
        .untilAsserted(
            () ->
                assertThat(ear.heard().subList(2, ear.heard().size()))
                    .containsExactlyInAnyOrder("cursor null", "price null", "cursor 7"));
    assertThat(ear.events.getLast().from()).isEqualTo("session-2");
  }

  @Test
  void shouldSayWhyNot() {
    // Connect after both calls, so that the server receives and rejects the unknown room once.
    CompletableFuture<AccessToken> token = new CompletableFuture<>();
    KodamaClient client = connect(builder(need -> token.get()));
    Ear ear = new Ear();
    client.watch("elsewhere", ear);
    client.watch("a", ear);
    token.complete(new AccessToken("token", null));
    await().untilAsserted(() -> assertThat(ear.refusals).hasSize(1));
    awaitWatched("a");

    behave(
        new Behaviour() {
          private final AtomicInteger events = new AtomicInteger();

          @Override
          public boolean frame(FakeConnection connection, ClientFrame frame) {
            if (frame instanceof ClientFrame.Event event && events.incrementAndGet() <= 3) {
              connection.say(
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

    ear.awaitHeard("cursor 1");
    assertThat(ear.refusals).containsExactly("elsewhere null NOT_FOUND", "a heart NOT_ALLOWED");
    assertThat(heard.errors)
        .singleElement()
        .isInstanceOfSatisfying(
            RefusedException.class,
            refused -> {
              assertThat(refused.code()).isEqualTo(ErrorCode.NOT_ALLOWED);
              assertThat(refused).hasMessageContaining("event heart in room b");
            });
  }

  @Test
  void shouldRefuseByItselfWhatNoServerCouldTake() {
    KodamaClient client = online(builder());
    for (String data : List.of("", "{", "1 2", "{}}", "a", "\"" + "a".repeat(70_000) + "\"")) {
      assertThatThrownBy(() -> client.sendEvent("a", "cursor", data, Keep.HERE))
          .isInstanceOf(IllegalArgumentException.class);
    }
    for (int i = 0; i < 100; i++) {
      client.watch("room" + i, new Ear());
    }
    assertThatThrownBy(() -> client.watch("a", new Ear()))
        .isInstanceOf(IllegalStateException.class);
    assertThat(server.heard(ClientFrame.Event.class)).isEmpty();
  }

  @Test
  void shouldTellTheClientsListenerWhatAListenerThrows() {
    KodamaClient client = online(builder());
    client.watch(
        "a",
        event -> {
          throw new IllegalStateException("cannot take " + event.name());
        });

    await()
        .untilAsserted(
            () ->
                assertThat(heard.errors)
                    .singleElement()
                    .extracting(Throwable::getMessage)
                    .isEqualTo("cannot take watchers"));
  }
}
