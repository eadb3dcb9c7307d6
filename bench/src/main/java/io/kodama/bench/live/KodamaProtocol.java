package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** The Kodama protocol, with one JSON object per frame. */
final class KodamaProtocol implements PubSubProtocol {

  private static final String WATCHERS = "\"name\":\"watchers\"";
  private static final String DATA = "\"" + "x".repeat(LiveClient.DATA_BYTES - 2) + "\"";

  private final String token;
  private final List<String> watched;
  private final List<String> rooms;
  private final Consumer<ByteBuf> onEvent;
  private int unconfirmedRooms;

  /**
   * @param watched the IDs of the rooms to watch
   * @param rooms the IDs of all rooms, indexed by room number
   * @param onEvent receives each event frame, and must not consume it
   */
  KodamaProtocol(
      String token, List<String> watched, List<String> rooms, Consumer<ByteBuf> onEvent) {
    this.token = token;
    this.watched = watched;
    this.rooms = rooms;
    this.onEvent = onEvent;
    this.unconfirmedRooms = watched.size();
  }

  @Override
  public String path() {
    return "/ws";
  }

  @Override
  public String subprotocol() {
    return "kodama.v1";
  }

  @Override
  public void onOpen(LiveClient client) {
    client.sendText("{\"type\":\"hello\",\"token\":\"" + token + "\",\"device_id\":\"live\"}");
    String ids = String.join("\",\"", watched);
    client.sendText("{\"type\":\"watch\",\"room_ids\":[\"" + ids + "\"]}");
  }

  @Override
  public void onData(LiveClient client, ByteBuf in) {
    int length = in.readableBytes();
    if (unconfirmedRooms > 0 && isWatchers(in) && --unconfirmedRooms == 0) {
      client.markReady();
    } else if (unconfirmedRooms == 0 && length > LiveClient.DATA_BYTES && isEvent(in)) {
      onEvent.accept(in);
      client.recordEvents(1);
    }
    in.skipBytes(length);
  }

  /** Matches {@code {"type":"event"…}}. No other frame type has a 'v' at that offset. */
  private static boolean isEvent(ByteBuf in) {
    return in.getByte(in.readerIndex() + 10) == 'v';
  }

  private static boolean isWatchers(ByteBuf in) {
    return in.toString(StandardCharsets.US_ASCII).contains(WATCHERS);
  }

  @Override
  public void encodePublish(int room, ByteBuf out) {
    out.writeCharSequence(
        "{\"type\":\"event\",\"room_id\":\"" + rooms.get(room) + "\",\"name\":\"b\",\"data\":",
        StandardCharsets.US_ASCII);
    out.writeCharSequence(DATA, StandardCharsets.US_ASCII);
    out.writeByte('}');
  }
}
