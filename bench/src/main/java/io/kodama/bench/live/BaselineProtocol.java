package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** The protocol of {@link BaselineServer}: raw event payloads only. */
final class BaselineProtocol implements PubSubProtocol {

  @Override
  public String path() {
    return "/";
  }

  @Override
  public @Nullable String subprotocol() {
    return null;
  }

  @Override
  public void onOpen(LiveClient client) {
    client.markReady();
  }

  @Override
  public void onData(LiveClient client, ByteBuf in) {
    client.recordEvents(in.readableBytes() / LiveClient.DATA_BYTES);
    in.skipBytes(in.readableBytes());
  }

  @Override
  public void encodePublish(int room, ByteBuf out) {
    out.writeZero(LiveClient.DATA_BYTES);
  }
}
