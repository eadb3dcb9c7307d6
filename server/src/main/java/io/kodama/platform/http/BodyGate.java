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
 * Applies backpressure to a request body. Excess data stays in the buffer that the socket was read
 * into, and reading pauses. Vert.x would otherwise read ahead and copy the data to the heap. With a
 * hundred concurrent uploads, that data outlives the young generation and burdens every garbage
 * collection. A body that consists only of a file can therefore bypass Vert.x completely ({@link
 * #giveTo}).
 *
 * <p>The gate precedes the Vert.x handler in the pipeline until the body ends or {@link #leave} is
 * called. Confined to the event loop of the request's connection.
 */
public final class BodyGate extends ChannelInboundHandlerAdapter {

  private final ChannelHandlerContext context;
  private final Queue<Object> waiting = new ArrayDeque<>();
  private long room;
  private @Nullable Consumer<ByteBuffer> taker;
  private boolean isPassing;

  /** Whether the gate has stopped holding data back. */
  private boolean isLeaving;

  /**
   * @param next the handler that receives the body
   */
  BodyGate(ChannelHandlerContext next) {
    next.pipeline().addBefore(next.name(), null, this);
    this.context = next.pipeline().context(this);
  }

  /**
   * Installs a closed gate for the unread part of a request body. Returns null if the connection is
   * already closed.
   */
  public static @Nullable BodyGate of(HttpServerRequest request) {
    ChannelHandlerContext next = ((ConnectionBase) request.connection()).channelHandlerContext();
    return next.isRemoved() ? null : new BodyGate(next);
  }

  /**
   * Lets this many bytes pass. Chunks are not split, so slightly more may pass.
   *
   * @param bytes replaces the previous limit
   */
  public void open(int bytes) {
    room = bytes;
    moveOn();
  }

  /**
   * Sends the body to a consumer instead of Vert.x, which then sees only the end of the body.
   *
   * @param taker reads as much of the given buffer as it can. Call {@link #moveOn} when it can
   *     accept more.
   */
  public void giveTo(Consumer<ByteBuffer> taker) {
    this.taker = taker;
    moveOn();
  }

  /** Passes everything to Vert.x and removes the gate. */
  public void leave() {
    if (!context.isRemoved()) {
      endHolding();
      moveOn();
    }
  }

  /**
   * Restores auto-read. Must happen before other handlers run, because they control reading from
   * then on.
   */
  private void endHolding() {
    isLeaving = true;
    taker = null;
    context.channel().config().setAutoRead(true);
  }

  /** Forwards as much pending data as the limit allows. */
  public void moveOn() {
    if (isPassing || context.isRemoved()) {
      return; // reentrant call from a downstream handler: the loop below sees the new limit
    }
    isPassing = true;
    boolean hasPassed = false;
    while (mayGo(waiting.peek())) {
      Object next = waiting.remove();
      if (next instanceof LastHttpContent) {
        endHolding(); // anything after this belongs to the next request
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

  /**
   * Returns true if the next chunk may pass. With a consumer, offers it the bytes first and
   * requires that it reads all of them.
   */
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

  /** Releases pending data when the connection closes. */
  @Override
  public void handlerRemoved(ChannelHandlerContext here) {
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
  }
}
