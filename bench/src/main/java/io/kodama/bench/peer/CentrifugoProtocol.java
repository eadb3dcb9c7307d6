package io.kodama.bench.peer;

import io.kodama.bench.live.LiveClient;
import io.kodama.bench.live.PubSubProtocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Centrifugo's client protocol in its Protobuf format, which costs the server less than JSON. The
 * connection token subscribes the client to its channels.
 */
final class CentrifugoProtocol implements PubSubProtocol {

  // The field numbers of Command and Reply.
  private static final int ID = 1;
  private static final int REPLY_ERROR = 2;
  private static final int REPLY_PUSH = 4;
  private static final int REPLY_HISTORY = 11;
  private static final int COMMAND_CONNECT = 4;
  private static final int COMMAND_PUBLISH = 7;
  private static final int COMMAND_HISTORY = 10;

  private static final int PUSH_PUBLICATION = 4;
  private static final int PUBLICATION_DATA = 4;
  private static final int PUBLICATION_OFFSET = 6;

  // Each kind of command has one ID, which its reply repeats.
  private static final int CONNECT_ID = 1;
  private static final int PUBLISH_ID = 2;
  private static final int HISTORY_ID = 3;

  private static final String EVENT = "x".repeat(LiveClient.DATA_BYTES);

  private final String token;
  private final IntFunction<String> channels;
  private final Chat.@Nullable Inbox inbox;
  private CompletableFuture<ByteBuf> historyReply = new CompletableFuture<>();

  /**
   * @param channels returns the channel of a room number
   * @param inbox receives the publications, or null to count them as live events
   */
  CentrifugoProtocol(String token, IntFunction<String> channels, Chat.@Nullable Inbox inbox) {
    this.token = token;
    this.channels = channels;
    this.inbox = inbox;
  }

  @Override
  public String path() {
    return "/connection/websocket";
  }

  @Override
  public String subprotocol() {
    return "centrifuge-protobuf";
  }

  @Override
  public void onOpen(LiveClient client) {
    client.sendFrame(
        command(CONNECT_ID, COMMAND_CONNECT, new Protobuf().string(1, token))::writeDelimited);
  }

  private static Protobuf command(int id, int field, Protobuf request) {
    return new Protobuf().number(ID, id).message(field, request);
  }

  @Override
  public void onData(LiveClient client, ByteBuf in) {
    while (in.isReadable()) {
      int length = (int) Protobuf.readVarint(in);
      int end = in.readerIndex() + length;
      if (length == 0) {
        client.sendFrame(new Protobuf()::writeDelimited); // a ping and its pong are empty
      } else if (in.getByte(in.readerIndex()) >> 3 == REPLY_PUSH) {
        onPush(client, in, end);
      } else {
        onReply(client, in.slice(in.readerIndex(), length));
      }
      in.readerIndex(end);
    }
  }

  private void onPush(LiveClient client, ByteBuf in, int end) {
    if (!enter(in, end, REPLY_PUSH) || !enter(in, end, PUSH_PUBLICATION)) {
      return;
    }
    if (inbox == null) {
      client.recordEvents(1);
    } else if (enter(in, end, PUBLICATION_DATA)) {
      inbox.onMessage(MessageTexts.stamp(in, in.readerIndex()));
    }
  }

  /** Advances to the first byte of a field's content. */
  private static boolean enter(ByteBuf in, int end, int field) {
    return Protobuf.seek(in, end, field) && Protobuf.readVarint(in) > 0;
  }

  private void onReply(LiveClient client, ByteBuf reply) {
    long id = Protobuf.numberValue(reply, ID);
    List<ByteBuf> errors = Protobuf.values(reply, REPLY_ERROR);
    if (id == HISTORY_ID) {
      historyReply.complete(Unpooled.copiedBuffer(reply));
    } else if (errors.isEmpty()) {
      client.markReady();
    } else if (id == PUBLISH_ID && inbox != null) {
      inbox.onRejected();
    } else {
      client.fail("Centrifugo returned: " + Protobuf.stringValue(errors.getFirst(), 2));
    }
  }

  @Override
  public void encodePublish(int room, ByteBuf out) {
    encodePublish(room, EVENT, out);
  }

  void encodePublish(int room, String text, ByteBuf out) {
    command(
            PUBLISH_ID,
            COMMAND_PUBLISH,
            new Protobuf().string(1, channels.apply(room)).string(2, text))
        .writeDelimited(out);
  }

  /** Requests a page, and returns the reply for {@link #parsePage}. Thread-safe. */
  CompletableFuture<ByteBuf> requestHistory(
      LiveClient client, int room, @Nullable String cursor, int limit) {
    Protobuf request =
        new Protobuf()
            .string(1, channels.apply(room))
            .number(7, limit)
            .number(9, 1); // newest first
    if (cursor != null) {
      String[] position = cursor.split(" ", 2);
      request.message(
          8, new Protobuf().number(1, Long.parseLong(position[0])).string(2, position[1]));
    }
    CompletableFuture<ByteBuf> reply = new CompletableFuture<>();
    client
        .loop()
        .execute(
            () -> {
              historyReply = reply;
              client.sendFrame(command(HISTORY_ID, COMMAND_HISTORY, request)::writeDelimited);
            });
    return reply;
  }

  /**
   * Returns a page whose cursor is the oldest offset and the stream's epoch. An error has no texts.
   */
  static Chat.Page parsePage(ByteBuf reply) {
    ByteBuf result =
        Protobuf.values(reply, REPLY_HISTORY).stream().findFirst().orElse(Unpooled.EMPTY_BUFFER);
    List<ByteBuf> publications = Protobuf.values(result, 1);
    long oldest =
        publications.isEmpty()
            ? 0
            : Protobuf.numberValue(publications.getLast(), PUBLICATION_OFFSET);
    return new Chat.Page(
        publications.stream().map(one -> Protobuf.stringValue(one, PUBLICATION_DATA)).toList(),
        oldest + " " + Protobuf.stringValue(result, 2));
  }
}
