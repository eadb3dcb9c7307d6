package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** The protocol of {@link BareServer}: raw event payloads only. */
final class BareWords implements Words {

  @Override
  public String path() {
    return "/";
  }

  @Override
  public @Nullable String protocol() {
    return null;
  }

  @Override
  public void begin(LiveClient client) {
    client.isReady();
  }

  @Override
  public void hear(LiveClient client, ByteBuf in) {
    client.heardEvents(in.readableBytes() / LiveClient.DATA_BYTES);
    in.skipBytes(in.readableBytes());
  }

  @Override
  public void publish(int room, ByteBuf out) {
    out.writeZero(LiveClient.DATA_BYTES);
  }
}
