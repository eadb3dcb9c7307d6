package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.TIMEOUT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A connection of {@link HeadIT}. Each socket write arrives as one WebSocket frame. */
record HeadClient(RawConnection socket) {

  private static final ObjectMapper JSON = new ObjectMapper();

  static HeadClient connect(GatewayFixture fixture, UserId user, String... features)
      throws IOException {
    RawConnection socket = fixture.open();
    socket.sendText(
        """
        {"type":"hello","token":"%s","device_id":"d","batch":true,"changes":true,"people":true,"features":%s}"""
            .formatted(fixture.token(user), JSON.writeValueAsString(features)));
    socket.await(ServerFrame.Welcome.class, TIMEOUT);
    return new HeadClient(socket);
  }

  void focus(RoomId... rooms) throws IOException {
    socket.send(new ClientFrame.Focus(Stream.of(rooms).map(RoomId::toString).toList()));
  }

  /** Leaves all rooms, focuses this one and returns the next {@code head}. */
  JsonNode open(RoomId room) throws IOException {
    focus();
    focus(room);
    return next("head");
  }

  /** Waits for another frame of a type that {@link ServerFrame} lacks. Returns the latest. */
  JsonNode next(String type) {
    socket.await(new ServerFrame.Unknown(type)::equals, TIMEOUT);
    return frames(type).getLast();
  }

  /** Waits until the gateway has handled all frames so far and has written what it had queued. */
  void ping() throws IOException {
    socket.send(new ClientFrame.Ping());
    socket.await(ServerFrame.Pong.class, TIMEOUT);
  }

  List<JsonNode> frames(String type) {
    return socket.texts().stream()
        .flatMap(String::lines)
        .map(HeadClient::parse)
        .filter(frame -> frame.get("type").asText().equals(type))
        .toList();
  }

  /** Returns the frame types of each socket write after the welcome. */
  List<String> writes() {
    return socket.texts().stream()
        .skip(1)
        .map(
            text ->
                text.lines()
                    .map(line -> parse(line).get("type").asText())
                    .collect(Collectors.joining(" ")))
        .toList();
  }

  private static JsonNode parse(String line) {
    try {
      return JSON.readTree(line);
    } catch (IOException e) {
      throw new AssertionError(line, e);
    }
  }
}
