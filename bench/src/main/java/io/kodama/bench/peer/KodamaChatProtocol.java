package io.kodama.bench.peer;

import io.kodama.bench.live.ClientProtocol;
import io.kodama.bench.live.LiveClient;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Kodama's protocol for stored messages, with several JSON objects per frame. */
record KodamaChatProtocol(String token, Chat.Inbox inbox) implements ClientProtocol {

  private static final String CONTENT = "\"content\":\"";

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
    client.sendText(
        "{\"type\":\"hello\",\"token\":\"" + token + "\",\"device_id\":\"bench\",\"batch\":true}");
  }

  @Override
  public void onData(LiveClient client, ByteBuf in) {
    String objects = in.toString(StandardCharsets.ISO_8859_1);
    int start = in.readerIndex();
    int at = 0;
    do {
      if (objects.startsWith("{\"type\":\"message\"", at)) {
        inbox.onMessage(
            MessageTexts.stamp(in, start + objects.indexOf(CONTENT, at) + CONTENT.length()));
      } else if (objects.startsWith("{\"type\":\"welcome\"", at)) {
        client.markReady();
      } else if (objects.startsWith("{\"type\":\"error\"", at)) {
        inbox.onRejected();
      }
      at = objects.indexOf('\n', at) + 1;
    } while (at > 0);
    in.skipBytes(in.readableBytes());
  }

  /** Returns a frame with a random client ID, like those of the real clients. */
  static String sendFrame(String roomId, String text) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    UUID id =
        new UUID(
            (random.nextLong() & ~0xF000L) | 0x4000, (random.nextLong() >>> 2) | Long.MIN_VALUE);
    return "{\"type\":\"send\",\"client_id\":\""
        + id
        + "\",\"room_id\":\""
        + roomId
        + "\","
        + CONTENT
        + text
        + "\"}";
  }
}
