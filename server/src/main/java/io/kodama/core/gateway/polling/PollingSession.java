package io.kodama.core.gateway.polling;

import io.kodama.core.gateway.socket.BufferMeter;
import io.kodama.core.gateway.socket.InputBuffered;
import io.kodama.core.gateway.socket.TextChannel;
import io.kodama.core.gateway.socket.WebSocketFrames;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One client's long polling session, which looks like a WebSocket to its pipeline. Both directions
 * are numbered, so a request can be repeated without losing or duplicating a frame. Confined to the
 * channel's event loop.
 */
final class PollingSession extends PollingChannel implements TextChannel {

  /** The response for a session that is unknown or ended without a close frame. */
  static final String GONE = "closed 1006 the session has ended";

  /** Shorter than the request timeout of most proxies. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(20);

  /** With this much unconfirmed output, the channel stops accepting more, like a full socket. */
  static final int WINDOW_BYTES = 128 * 1024;

  private static final byte[] NO_RECEIPT = {};

  private final int maxFrameBytes;

  /** The rest of the last {@code send}, while the connection has paused reading. */
  private final Deque<byte[]> input = new ArrayDeque<>(2);

  /** The text frames after the position {@link #confirmed}. Other sessions share the arrays. */
  private final Deque<byte[]> output = new ArrayDeque<>(2);

  /** The output as the responses at the position {@link #confirmed} see it. */
  private AtomicReference<byte[] @Nullable []> published = new AtomicReference<>();

  private long lastSend;
  private long confirmed;
  private int inputBytes;
  private int outputBytes;

  /** The payload of the latest ping, which is returned when the client confirms its position. */
  private byte[] receipt = NO_RECEIPT;

  private long receiptPosition;
  private String closeResponse = GONE;
  private @Nullable CompletableFuture<PollingResponse> waiting;

  PollingSession(int maxFrameBytes) {
    this.maxFrameBytes = maxFrameBytes;
  }

  /** Completes the response within {@link #MAX_WAIT}. */
  void handle(PollingRequest request, CompletableFuture<PollingResponse> response) {
    if (request.command() == PollingRequest.Command.CLOSE) {
      close();
    }
    if (!isOpen()) {
      response.complete(PollingResponse.of(closeResponse));
    } else if (request.command() == PollingRequest.Command.SEND) {
      accept(request);
      response.complete(PollingResponse.of("sent " + lastSend));
    } else {
      receive(request, response);
    }
  }

  String closeResponse() {
    return closeResponse;
  }

  private void accept(PollingRequest send) {
    if (send.number() != lastSend + 1 || !input.isEmpty()) {
      return;
    }
    lastSend++;
    for (byte[] frame : send.frames()) {
      input.add(frame);
      inputBytes += frame.length;
    }
    deliverInput();
    if (inputBytes > 0) {
      pipeline().fireUserEventTriggered(new InputBuffered(inputBytes));
    }
  }

  @Override
  protected void doBeginRead() {
    if (!input.isEmpty()) {
      // The connection resumes reading before it has handled its own buffered frames.
      eventLoop().execute(this::deliverInput);
    }
  }

  private void deliverInput() {
    while (!input.isEmpty() && config().isAutoRead()) {
      byte[] frame = input.remove();
      inputBytes -= frame.length;
      if (frame.length > maxFrameBytes) {
        pipeline().fireExceptionCaught(new TooLongFrameException());
      } else {
        pipeline().fireChannelRead(new TextWebSocketFrame(Unpooled.wrappedBuffer(frame)));
      }
    }
  }

  private void receive(PollingRequest request, CompletableFuture<PollingResponse> response) {
    long position = request.number();
    if (position < confirmed || position > confirmed + output.size()) {
      // Usually a delayed copy of an earlier request, which must not disturb the current one.
      response.complete(PollingResponse.of("closed 1002 unknown position"));
      return;
    }
    respond(); // to a request that the client has abandoned
    confirm(position);
    waiting = response;
    if (output.isEmpty() && isOpen() && request.command() == PollingRequest.Command.WAIT) {
      Future<?> timeout =
          eventLoop().schedule(this::respond, MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
      response.thenRun(() -> timeout.cancel(false));
    } else {
      respond();
    }
  }

  /** Each request counts as a pong. A receipt must not overtake input that is held back. */
  private void confirm(long position) {
    boolean wasWritable = isWritable();
    if (confirmed < position) {
      published.set(null);
      published = new AtomicReference<>();
    }
    for (; confirmed < position; confirmed++) {
      outputBytes -= output.remove().length;
    }
    byte[] payload = NO_RECEIPT;
    if (confirmed >= receiptPosition && input.isEmpty()) {
      payload = receipt;
      receipt = NO_RECEIPT;
    }
    pipeline().fireChannelRead(new PongWebSocketFrame(Unpooled.wrappedBuffer(payload)));
    if (!wasWritable) {
      pipeline().fireChannelWritabilityChanged();
    }
    flush();
  }

  @Override
  public boolean isWritable() {
    return isOpen() && outputBytes < WINDOW_BYTES;
  }

  @Override
  public void writeText(byte[] text) {
    if (isOpen()) {
      output.add(text);
      outputBytes += text.length;
    }
  }

  @Override
  public void flushText() {
    if (!output.isEmpty()) {
      respond();
    }
  }

  @Override
  public void measure(BufferMeter meter) {
    meter.addOwn(inputBytes);
    meter.addShared(output, output.size(), outputBytes);
  }

  /**
   * A ping ends the wait. A close frame stays pending until the client has confirmed all output.
   */
  @Override
  protected void doWrite(ChannelOutboundBuffer pending) {
    while (pending.current() instanceof ByteBuf encoded) {
      WebSocketFrame frame = WebSocketFrames.readControl(encoded.duplicate());
      if (frame instanceof CloseWebSocketFrame close) {
        closeResponse = "closed " + close.statusCode() + " " + close.reasonText();
        if (!output.isEmpty()) {
          break;
        }
      } else {
        receipt = ByteBufUtil.getBytes(frame.content());
        receiptPosition = confirmed + output.size();
      }
      pending.remove();
    }
    respond();
  }

  @Override
  protected void doClose() {
    super.doClose();
    input.clear();
    output.clear();
    inputBytes = 0;
    outputBytes = 0;
    published.set(null);
    respond();
  }

  private void respond() {
    CompletableFuture<PollingResponse> response = waiting;
    waiting = null;
    if (response == null) {
      return;
    }
    String status = isOpen() ? "frames " + (confirmed + output.size()) : closeResponse;
    if (output.isEmpty()) {
      response.complete(PollingResponse.of(status));
    } else {
      published.set(output.toArray(byte[][]::new));
      response.complete(new PollingResponse(status, published, output.size() + outputBytes));
    }
  }
}
