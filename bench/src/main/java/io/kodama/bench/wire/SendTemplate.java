package io.kodama.bench.wire;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.FrameCodec;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/**
 * A room's {@code send} frame, encoded once by the client's codec. Only the {@code client_id}
 * changes between messages. Immutable.
 */
public final class SendTemplate {

  private final ClientIdCodec ids;
  private final byte[] frame;
  private final int idOffset;

  public SendTemplate(ClientIdCodec ids, FrameCodec codec, String roomId, String content) {
    this.ids = ids;
    String placeholder = ids.format(0);
    frame = codec.encodeUtf8(new ClientFrame.Send(placeholder, roomId, content, "text"));
    idOffset = new String(frame, StandardCharsets.ISO_8859_1).indexOf(placeholder);
  }

  int length() {
    return frame.length;
  }

  /** Writes the frame payload with the ID of the given message. */
  void write(long message, ByteBuf out) {
    int start = out.writerIndex();
    out.writeBytes(frame);
    ids.write(message, out, start + idOffset);
  }
}
