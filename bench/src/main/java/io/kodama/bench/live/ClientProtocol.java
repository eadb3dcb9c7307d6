package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** The protocol that one client uses over its WebSocket. */
public interface ClientProtocol {

  String path();

  /** Returns the WebSocket subprotocol to request, or null for none. */
  @Nullable String subprotocol();

  /** Identifies the client and subscribes, after the WebSocket upgrade. */
  void onOpen(LiveClient client);

  /**
   * Consumes the complete protocol messages in the buffer. The rest is passed again with the next
   * data.
   */
  void onData(LiveClient client, ByteBuf in);
}
