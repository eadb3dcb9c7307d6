package io.kodama.platform.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets the body of a request come only as far as there is room for it. What is held back waits in
 * the buffer that the socket was read into, and the socket is not read further. Vert.x by itself
 * reads ahead, and copies what it has read to the heap: with a hundred files on their way that is
 * too much to be thrown away while it is young, and every collection carries it along. So bytes of
 * a body that is nothing but a file do not go through Vert.x at all ({@link #giveTo}).
 *
 * <p>It stands before Vert.x's own handler until the body ends or {@link #leave} is called. On the
 * event loop of the request's connection.
 */
public final class BodyGate extends ChannelInboundHandlerAdapter {

  private final ChannelHandlerContext context;
  private final Queue<Object> waiting = new ArrayDeque<>();
  private long room;
  private @Nullable Consumer<ByteBuffer> taker;
  private boolean isPassing;

  /** Nothing is held back any more. */
  private boolean isLeaving;

  /**
   * @param next what the body is for
   */
  BodyGate(ChannelHandlerContext next) {
    next.pipeline().addBefore(next.name(), null, this);
    this.context = next.pipeline().context(this);
  }

  /**
   * Closed, for what has not been read yet of a request's body; null when its connection has gone,
   * from which nothing more will come.
   */
  public static @Nullable BodyGate of(HttpServerRequest request) {
    ChannelHandlerContext next = ((ConnectionBase) request.connection()).channelHandlerContext();
    return next.isRemoved() ? null : new BodyGate(next);
  }

  /**
   * Lets so many bytes pass from now on, or a few more: a piece that begins to pass does so whole.
   *
   * @param bytes in the place of what was said before
   */
  public void open(int bytes) {
    room = bytes;
    moveOn();
  }

  /**
   * Gives the bytes to somebody else in the place of Vert.x, which only hears of the end.
   *
   * @param taker reads from what it is given as much as it has room for; when it has more, {@link
   *     #moveOn} is to be called
   */
  public void giveTo(Consumer<ByteBuffer> taker) {
    this.taker = taker;
    moveOn();
  }

  /** Lets everything pass to Vert.x, and is gone. */
  public void leave() {
    if (!context.isRemoved()) {
      endHolding();
      moveOn();
    }
  }

  /** From here on it is up to others whether the socket is read, so that comes before they act. */
  private void endHolding() {
    isLeaving = true;
    taker = null;
    context.channel().config().setAutoRead(true);
  }

  /** Hands on as much of what waits as there is room for. */
  public void moveOn() {
    if (isPassing || context.isRemoved()) {
      return; // who is told of a piece may open the gate further: the loop below sees it
    }
    isPassing = true;
    boolean hasPassed = false;
    while (mayGo(waiting.peek())) {
      Object next = waiting.remove();
      if (next instanceof LastHttpContent) {
        endHolding(); // what comes then is the next request
      } else if (taker != null) {
        ReferenceCountUtil.release(next);
        continue;
      }
      if (next instanceof HttpContent content) {
        room -= content.content().readableBytes();
      }
      hasPassed = true;
      context.fireChannelRead(next);
    }
    isPassing = false;
    if (hasPassed) {
      context.fireChannelReadComplete();
    }
    if (!isLeaving) {
      context.channel().config().setAutoRead(taker == null ? room > 0 : waiting.isEmpty());
    } else if (!context.isRemoved()) {
      context.pipeline().remove(this);
    }
  }

  /** Whether the next piece can go on, and its bytes are where they belong. */
  private boolean mayGo(@Nullable Object next) {
    Consumer<ByteBuffer> its = taker;
    if (its == null || !(next instanceof HttpContent content)) {
      return next != null && (isLeaving || room > 0);
    }
    ByteBuf bytes = content.content();
    ByteBuffer left = bytes.nioBuffer();
    its.accept(left);
    bytes.skipBytes(left.position());
    return !left.hasRemaining();
  }

  @Override
  public void channelRead(ChannelHandlerContext here, Object message) {
    waiting.add(message);
    moveOn();
  }

  /** What waits when the connection has gone is of no use to anybody. */
  @Override
  public void handlerRemoved(ChannelHandlerContext here) {
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
  }
}
