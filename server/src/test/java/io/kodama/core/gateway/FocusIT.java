package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests who receives {@code read} and {@code typing} frames, and how many frames actions cause. */
class FocusIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static GatewayFixture fixture;

  private final List<RawConnection> connections = new ArrayList<>();

  @BeforeAll
  static void start() {
    fixture = new GatewayFixture(GatewayFixture.withMaxConnections(200));
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  @AfterEach
  void disconnect() {
    connections.forEach(RawConnection::close);
  }

  @Test
  void shouldSendActivityOnlyToConnectionsThatFocusTheRoomOrLackTheFeature() throws IOException {
    List<UserId> users = fixture.users(4);
    RoomId room = fixture.group(users);
    RawConnection actor = connect(users.get(0), "laptop");
    RawConnection actorsPhone = connect(users.get(0), "phone");
    RawConnection focused = connect(users.get(1), "laptop");
    RawConnection elsewhere = connect(users.get(2), "laptop");
    RawConnection legacy = fixture.connect(users.get(3));
    connections.add(legacy);
    focus(focused, room);

    typePostAndRead(actor, room);

    assertThat(activity(room, actor, actorsPhone, focused, elsewhere, legacy))
        .containsExactly("read", "read", "typing read", "", "typing read");
  }

  @Test
  void shouldReplaceTheFocusedRooms() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId first = fixture.group(users);
    RoomId second = fixture.group(users);
    RawConnection actor = connect(users.getFirst(), "laptop");
    RawConnection observer = connect(users.getLast(), "laptop");
    focus(observer, first);
    focus(observer, second);

    typePostAndRead(actor, first);
    typePostAndRead(actor, second);

    assertThat(activity(first, actor, observer)).containsExactly("read", "");
    assertThat(activity(second, actor, observer)).containsExactly("read", "typing read");
  }

  @Test
  void shouldApplyFocusOnlyWhileTheUserIsAMember() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    RoomId own = fixture.group(users);
    RawConnection actor = connect(users.getFirst(), "laptop");
    RawConnection removed = connect(users.getLast(), "laptop");
    focus(removed, room);
    fixture.remove(room, users.getLast());
    focus(removed, room);

    typePostAndRead(actor, room);
    awaitMarker(own, actor, removed);

    assertThat(types(removed, room)).isEmpty();
  }

  @Test
  void shouldRejectMoreThanTenRoomsAndKeepTheFocus() throws IOException {
    List<UserId> users = fixture.users(2);
    RoomId room = fixture.group(users);
    RawConnection actor = connect(users.getFirst(), "laptop");
    RawConnection observer = connect(users.getLast(), "laptop");
    focus(observer, room);

    observer.sendText(focusFrame(LongStream.rangeClosed(1, 11).mapToObj(RoomId::new)));

    assertThat(observer.await(ServerFrame.Refusal.class, TIMEOUT).code())
        .isEqualTo(ErrorCode.BAD_REQUEST);
    typePostAndRead(actor, room);
    assertThat(activity(room, actor, observer)).containsExactly("read", "typing read");
  }

  @Test
  void shouldRejectFocusWithoutTheFeature() throws IOException {
    UserId user = fixture.user();
    try (RawConnection legacy = fixture.connect(user)) {
      legacy.sendText(focusFrame(Stream.of()));

      assertThat(legacy.await(ServerFrame.Refusal.class, TIMEOUT).code())
          .isEqualTo(ErrorCode.BAD_REQUEST);
    }
  }

  @Test
  void shouldSendOnlyTheLatestReadFrameOfALargeRoomAtTheNextTick() throws IOException {
    List<UserId> users = fixture.users(101);
    RoomId room = fixture.group(users);
    for (UserId user : users) {
      connect(user, "laptop");
    }
    RawConnection actor = connections.getFirst();
    RawConnection observer = connections.getLast();
    focus(observer, room);

    typePostAndRead(actor, room);
    long latest = typePostAndRead(actor, room);
    assertThat(activity(room, actor, observer)).containsExactly("read read", "typing typing");
    fixture.tick();

    assertThat(observer.await(ServerFrame.Read.class, TIMEOUT).seq()).isEqualTo(latest);
    assertThat(activity(room, actor, observer, connections.get(1)))
        .containsExactly("read read", "typing typing read", "");
  }

  private RawConnection connect(UserId user, String device) throws IOException {
    RawConnection connection = fixture.open();
    connections.add(connection);
    connection.sendText(
        """
        {"type":"hello","token":"%s","device_id":"%s","features":["focus"]}"""
            .formatted(fixture.token(user), device));
    connection.await(ServerFrame.Welcome.class, TIMEOUT);
    assertThat(connection.texts().getFirst()).contains("\"features\":[\"focus\"]");
    return connection;
  }

  private static void focus(RawConnection connection, RoomId room) throws IOException {
    connection.sendText(focusFrame(Stream.of(room)));
    connection.send(new ClientFrame.Ping());
    connection.await(ServerFrame.Pong.class, TIMEOUT);
  }

  private static String focusFrame(Stream<RoomId> rooms) {
    return rooms
        .map(room -> "\"" + room + "\"")
        .collect(Collectors.joining(",", "{\"type\":\"focus\",\"room_ids\":[", "]}"));
  }

  /** Returns the {@code seq} that the actor has read. */
  private static long typePostAndRead(RawConnection actor, RoomId room) throws IOException {
    actor.send(new ClientFrame.Typing(room.toString(), true));
    long seq = awaitMarker(room, actor);
    actor.send(new ClientFrame.Read(room.toString(), seq));
    actor.await(ServerFrame.Read.class, TIMEOUT);
    return seq;
  }

  /** Posts a message and waits until all connections have it. Returns its {@code seq}. */
  private static long awaitMarker(RoomId room, RawConnection... connections) throws IOException {
    ClientFrame.Send marker = send(room, "marker");
    connections[0].send(marker);
    long seq = 0;
    for (RawConnection connection : connections) {
      ServerFrame received =
          connection.await(
              frame ->
                  frame instanceof ServerFrame.Live live
                      && live.message().clientId().equals(marker.clientId()),
              TIMEOUT);
      seq = ((ServerFrame.Live) received).message().seq();
    }
    return seq;
  }

  /** Returns, for each connection, the types of the room's activity frames that it received. */
  private static List<String> activity(RoomId room, RawConnection... connections)
      throws IOException {
    awaitMarker(room, connections);
    return Stream.of(connections).map(connection -> types(connection, room)).toList();
  }

  private static String types(RawConnection connection, RoomId room) {
    return connection.texts().stream()
        .flatMap(String::lines)
        .filter(text -> text.contains("\"room_id\":\"" + room + "\""))
        .flatMap(
            text ->
                Stream.of("read", "typing").filter(t -> text.contains("\"type\":\"" + t + "\"")))
        .collect(Collectors.joining(" "));
  }
}
