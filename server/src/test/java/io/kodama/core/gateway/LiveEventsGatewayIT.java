package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.management.ThreadMXBean;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.live.RetainMode;
import io.kodama.core.protocol.LiveEventFrames;
import io.kodama.core.room.RoomSettingsChange;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore.Update;
import io.kodama.model.EventPublishers;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests live events over WebSocket connections. */
class LiveEventsGatewayIT {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static GatewayFixture fixture;

  @BeforeAll
  static void start() {
    fixture = new GatewayFixture();
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  private static void watch(RawConnection connection, RoomId... rooms) throws IOException {
    String ids = String.join(",", List.of(rooms).stream().map(room -> "\"" + room + "\"").toList());
    connection.sendText("{\"type\":\"watch\",\"room_ids\":[" + ids + "]}");
  }

  private static void publish(RawConnection connection, RoomId room, String rest)
      throws IOException {
    connection.sendText("{\"type\":\"event\",\"room_id\":\"" + room + "\"," + rest + "}");
  }

  /**
   * Returns the received events and errors without their variable fields. Repeated watcher counts
   * are dropped.
   */
  private static List<String> received(RawConnection connection) {
    Set<String> counts = new HashSet<>();
    return connection.texts().stream()
        .flatMap(String::lines)
        .map(LiveEventsGatewayIT::read)
        .filter(frame -> List.of("event", "error").contains(frame.path("type").asText()))
        .map(
            frame ->
                frame.path("type").asText().equals("error")
                    ? frame.path("code").asText() + " " + frame.path("name").asText()
                    : frame.path("name").asText() + "=" + frame.path("data"))
        .filter(text -> !text.startsWith("watchers=") || counts.add(text))
        .toList();
  }

  private static JsonNode read(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException e) {
      throw new AssertionError("no JSON: " + text, e);
    }
  }

  private static void awaitReceived(RawConnection connection, String... expected) {
    await().untilAsserted(() -> assertThat(received(connection)).containsExactly(expected));
  }

  private static RoomId channel(UserId owner) {
    RoomId id = new RoomId(fixture.ids.incrementAndGet());
    fixture.rooms.create(
        new NewRoom(id, RoomType.CHANNEL, "live " + id, owner, List.of(owner), Instant.now()));
    return id;
  }

  /**
   * Each event has its own socket read and delivery round, which is the most expensive case. The
   * lower quartile ignores timers, class loading and the permission query.
   */
  @Test
  void shouldAllocateLittlePerEvent() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection publisher = fixture.connect(users.get(0));
        RawConnection watcher = fixture.connect(users.get(1))) {
      watch(watcher, room);
      awaitReceived(watcher, "watchers=1");
      long[] threads = eventLoopThreads();
      for (String data :
          List.of(
              "\"" + "x".repeat(98) + "\"",
              "{\"x\":1.5,\"y\":[2,3],\"text\":\"" + "é".repeat(35) + "\"}")) {
        long[] bytes = new long[21];
        for (int i = 0; i < bytes.length; i++) {
          int frames = watcher.texts().size();
          long before = allocatedBytes(threads);
          publish(publisher, room, "\"name\":\"move\",\"data\":" + data);
          await().pollInterval(Duration.ofMillis(2)).until(() -> watcher.texts().size() > frames);
          bytes[i] = allocatedBytes(threads) - before;
        }
        Arrays.sort(bytes);
        assertThat(bytes[bytes.length / 4]).as(data).isBetween(100L, 1_500L);
      }
    }
  }

  private static long[] eventLoopThreads() {
    return fixture.shards().stream()
        .map(loop -> CompletableFuture.supplyAsync(Thread::currentThread, loop))
        .mapToLong(thread -> thread.join().threadId())
        .toArray();
  }

  private static long allocatedBytes(long[] threads) {
    ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    return Arrays.stream(bean.getThreadAllocatedBytes(threads)).sum();
  }

  @Test
  void shouldDeliverEventsOnlyToWatchers() throws IOException {
    List<UserId> users = fixture.users(3);
    RoomId room = fixture.group(users);
    try (RawConnection ann = fixture.connect(users.get(0));
        RawConnection ben = fixture.connect(users.get(1));
        RawConnection nonWatcher = fixture.connect(users.get(2))) {
      watch(ann, room);
      awaitReceived(ann, "watchers=1");
      watch(ben, room);
      awaitReceived(ben, "watchers=2");
      publish(ann, room, "\"name\":\"heart\",\"data\":{\"x\": 1.50, \"t\": \"a\\n b\"}");
      publish(ann, room, "\"name\":\"heart\",\"data\":[ ]");
      awaitReceived(ann, "watchers=1", "heart={\"x\":1.5,\"t\":\"a\\n b\"}", "heart=[]");
      awaitReceived(ben, "watchers=2", "heart={\"x\":1.5,\"t\":\"a\\n b\"}", "heart=[]");
      JsonNode event = read(ben.texts().getLast());
      assertThat(event.path("user_id").asText()).isEqualTo(users.get(0).toString());
      assertThat(event.path("room_id").asText()).isEqualTo(room.toString());
      assertThat(event.has("keep")).isFalse();
      assertThat(event.path("from").asText()).startsWith("gateway-test");
      nonWatcher.send(new ClientFrame.Ping());
      nonWatcher.await(ServerFrame.Pong.class, GatewayFixture.TIMEOUT);
      assertThat(received(nonWatcher)).isEmpty();
    }
  }

  @Test
  void shouldSendRetainedEventsToLateWatcher() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection ben = fixture.connect(users.get(1))) {
      try (RawConnection ann = fixture.connect(users.get(0))) {
        watch(ann, room);
        publish(ann, room, "\"name\":\"price\",\"data\":1,\"keep\":\"last\"");
        publish(ann, room, "\"name\":\"price\",\"data\":2,\"keep\":\"last\"");
        publish(ann, room, "\"name\":\"cursor\",\"data\":3,\"keep\":\"here\"");
        awaitReceived(ann, "watchers=1", "price=1", "price=2", "cursor=3");
        watch(ben, room);
        awaitReceived(ben, "price=2", "cursor=3", "watchers=2");
      }
      await().until(() -> received(ben).contains("cursor=null"));
      publish(ben, room, "\"name\":\"price\",\"data\":null,\"keep\":\"last\"");
      await().until(() -> received(ben).contains("price=null"));
    }
  }

  @Test
  void shouldEnforceWatchAndPublishPermissions() throws IOException {
    List<UserId> users = fixture.users(2);
    UserId guest = users.get(1);
    RoomId open = channel(users.get(0));
    RoomId secret = fixture.group(List.of(users.get(0)));
    try (RawConnection owner = fixture.connect(users.get(0));
        RawConnection visitor = fixture.connect(guest)) {
      watch(visitor, secret, open);
      await().until(() -> received(visitor).size() == 2);
      assertThat(received(visitor)).containsExactlyInAnyOrder("not_found ", "watchers=1");
      publish(visitor, open, "\"name\":\"heart\",\"data\":1");
      publish(visitor, secret, "\"name\":\"heart\",\"data\":1");
      publish(visitor, secret, "\"name\":\"watchers\",\"data\":1");
      publish(visitor, secret, "\"name\":\"heart\",\"data\":null");
      publish(visitor, secret, "\"name\":\"heart\"");
      await().until(() -> received(visitor).size() == 7);
      assertThat(received(visitor).subList(2, 7))
          .containsExactlyInAnyOrder(
              "not_allowed heart",
              "not_found heart",
              "bad_request watchers",
              "bad_request heart",
              "bad_request heart");
      publish(owner, open, "\"name\":\"score\",\"data\":1");
      await().until(() -> received(visitor).contains("score=1"));
      fixture.rooms.setPublishers(open, EventPublishers.BACKEND);
      fixture
          .delivery
          .publishChange(new RoomChange.Updated(fixture.rooms.find(open).orElseThrow()))
          .toCompletableFuture()
          .join();
      publish(owner, open, "\"name\":\"score\",\"data\":2");
      await().until(() -> received(owner).contains("not_allowed score"));
    }
  }

  @Test
  void shouldStopDeliveringToRemovedMember() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    try (RawConnection ann = fixture.connect(users.get(0));
        RawConnection ben = fixture.connect(users.get(1))) {
      watch(ann, room);
      awaitReceived(ann, "watchers=1");
      watch(ben, room);
      await().until(() -> received(ben).size() == 1);
      fixture.remove(room, users.get(1));
      publish(ann, room, "\"name\":\"heart\",\"data\":1");
      await().until(() -> received(ann).contains("heart=1"));
      publish(ben, room, "\"name\":\"heart\",\"data\":2");
      awaitReceived(ben, "watchers=2", "not_found heart");
    }
  }

  private static Update bot(Right... rights) {
    return new Update(null, null, Set.of(rights), List.of());
  }

  @Test
  void shouldApplyCurrentBotPermissions() throws IOException {
    BotService.Created deploy =
        fixture
            .bots
            .create(
                "deploy" + fixture.ids.incrementAndGet(),
                "Deploy",
                bot(Right.READ, Right.WRITE),
                Actor.OPERATOR)
            .orElseThrow();
    UserId user = deploy.bot().userId();
    RoomId room = fixture.group(List.of(user));
    try (RawConnection bot = fixture.open()) {
      bot.hello(deploy.token(), "program");
      watch(bot, room);
      publish(bot, room, "\"name\":\"step\",\"data\":1");
      awaitReceived(bot, "watchers=1", "step=1");

      fixture.bots.update(user, bot(Right.READ), Actor.OPERATOR);
      fixture.revocations.refresh();
      publish(bot, room, "\"name\":\"step\",\"data\":2");
      await().until(() -> received(bot).contains("not_allowed step"));
      bot.send(GatewayFixture.send(room, "done"));
      await().until(() -> received(bot).contains("bad_request "));

      fixture.bots.update(user, bot(Right.WRITE), Actor.OPERATOR);
      fixture.revocations.refresh();
      fixture.tick();
      await().until(bot::isClosed);
    }
  }

  @Test
  void shouldRateLimitEventsPerConnection() throws IOException {
    UserId user = fixture.user();
    RoomId room = fixture.group(List.of(user));
    try (RawConnection ann = fixture.connect(user)) {
      watch(ann, room);
      for (int i = 0; i < 200; i++) {
        publish(ann, room, "\"name\":\"n\",\"data\":" + i);
      }
      await().until(() -> received(ann).contains("rate_limited n"));
      await().until(() -> received(ann).size() == 201);
      assertThat(received(ann)).containsSubsequence("n=0", "n=1", "n=48", "n=49");
    }
  }

  @Test
  void shouldKeepPublishingAfterPermissionCheckThrows() throws IOException {
    UserId user = fixture.user();
    RoomId room = fixture.group(List.of(user));
    try (RawConnection ann = fixture.connect(user)) {
      watch(ann, room);
      awaitReceived(ann, "watchers=1");
      fixture.gatewayRooms.failOnce("findLiveEventAccess");
      publish(ann, room, "\"name\":\"first\",\"data\":1");
      publish(ann, room, "\"name\":\"second\",\"data\":2");

      await()
          .untilAsserted(
              () ->
                  assertThat(received(ann))
                      .containsExactlyInAnyOrder("watchers=1", "busy first", "second=2"));
    }
  }

  private static boolean hasPrice(RawConnection connection, int price) {
    return received(connection).stream().anyMatch(text -> text.startsWith("price=[" + price + ","));
  }

  /**
   * Simulates a phone in a tunnel: the client receives the newest retained value and stays
   * connected.
   */
  @Test
  void shouldSendNewestRetainedEventToSlowReader() throws IOException {
    UserId user = fixture.user();
    RoomId room = fixture.group(List.of(user));
    String padding = "x".repeat(3_000);
    try (RawConnection slow = fixture.connect(user);
        RawConnection quick = fixture.connect(user, "device-2")) {
      watch(quick, room);
      awaitReceived(quick, "watchers=1");
      watch(slow, room);
      await().until(() -> received(slow).size() == 1);
      slow.pauseReading();
      int last = 2_000;
      fixture.live.publish(
          IntStream.rangeClosed(1, last)
              .mapToObj(
                  i ->
                      LiveEventFrames.event(
                          room,
                          "price",
                          ("[" + i + ",\"" + padding + "\"]").getBytes(StandardCharsets.UTF_8),
                          RetainMode.LAST,
                          null,
                          null,
                          Instant.now()))
              .toList());
      await().until(() -> hasPrice(quick, last));
      slow.resumeReading();
      await().until(() -> hasPrice(slow, last));
      assertThat(received(slow)).hasSizeLessThan(last / 4);
      assertThat(slow.isClosed()).isFalse();
    }
  }

  @Test
  void shouldEndWatchOfBannedUserEvenIfTheHintIsLost() throws IOException {
    RoomId room = channel(fixture.user());
    UserId user = fixture.user();
    try (GatewayFixture polling = fixture.polling(GatewayFixture.defaults());
        RawConnection connection = polling.connect(user)) {
      watch(connection, room);
      awaitReceived(connection, "watchers=1");

      fixture.database.transact(
          "ban",
          sql -> {
            try (Statement statement = sql.createStatement()) {
              return statement.execute(
                  "INSERT INTO room_bans VALUES (%s, %s)".formatted(room, user));
            }
          });

      awaitReceived(connection, "watchers=1", "not_allowed ");
      watch(connection, room);
      awaitReceived(connection, "watchers=1", "not_allowed ", "not_allowed ");
    }
  }

  @Test
  void shouldEndWatchOfNonMemberWhenChannelBecomesPrivate() throws IOException {
    UserId owner = fixture.user();
    RoomId room = channel(owner);
    try (GatewayFixture polling = fixture.polling(GatewayFixture.defaults());
        RawConnection member = polling.connect(owner);
        RawConnection visitor = polling.connect(fixture.user())) {
      watch(visitor, room);
      awaitReceived(visitor, "watchers=1");
      watch(member, room);
      awaitReceived(member, "watchers=2");

      new RoomSettingsChange(fixture.database, room).makePrivate();

      awaitReceived(member, "watchers=2", "watchers=1");
    }
  }
}
