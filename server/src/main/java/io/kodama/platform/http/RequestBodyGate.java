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
 * #divertTo}).
 *
 * <p>The gate precedes the Vert.x handler in the pipeline until the body ends or {@link #remove} is
 * called. Confined to the event loop of the request's connection.
 */
public final class RequestBodyGate extends ChannelInboundHandlerAdapter {

  private final ChannelHandlerContext context;
  private final Queue<Object> pending = new ArrayDeque<>();
  private long credit;
  private @Nullable Consumer<ByteBuffer> consumer;
  private boolean isDraining;

  /** Whether the gate has stopped holding data back. */
  private boolean isRemoving;

  /**
   * @param next the handler that receives the body
   */
  RequestBodyGate(ChannelHandlerContext next) {
    next.pipeline().addBefore(next.name(), null, this);
    this.context = next.pipeline().context(this);
  }

  /**
   * Installs a closed gate for the unread part of a request body. Returns null if the connection is
   * already closed.
   */
  public static @Nullable RequestBodyGate of(HttpServerRequest request) {
    ChannelHandlerContext next = ((ConnectionBase) request.connection()).channelHandlerContext();
    return next.isRemoved() ? null : new RequestBodyGate(next);
  }

  /**
   * Lets this many bytes pass. Chunks are not split, so slightly more may pass.
   *
   * @param bytes replaces the previous limit
   */
  public void open(int bytes) {
    credit = bytes;
    drain();
  }

  /**
   * Sends the body to a consumer instead of Vert.x, which then sees only the end of the body.
   *
   * @param consumer reads as much of the given buffer as it can. Call {@link #drain} when it can
   *     accept more.
   */
  public void divertTo(Consumer<ByteBuffer> consumer) {
    this.consumer = consumer;
    drain();
  }

  /** Passes everything to Vert.x and removes the gate. */
  public void remove() {
    if (!context.isRemoved()) {
      stopHolding();
      drain();
    }
  }

  /**
   * Restores auto-read. Must happen before other handlers run, because they control reading from
   * then on.
   */
  private void stopHolding() {
    isRemoving = true;
    consumer = null;
    context.channel().config().setAutoRead(true);
  }

  /** Forwards as much pending data as the limit allows. */
  public void drain() {
    if (isDraining || context.isRemoved()) {
      return; // reentrant call from a downstream handler: the loop below sees the new limit
    }
    isDraining = true;
    boolean hasPassed = false;
    while (tryPass(pending.peek())) {
      Object next = pending.remove();
      if (next instanceof LastHttpContent) {
        stopHolding(); // anything after this belongs to the next request
      } else if (consumer != null) {
        ReferenceCountUtil.release(next);
        continue;
      }
      if (next instanceof HttpContent content) {
        credit -= content.content().readableBytes();
      }
      hasPassed = true;
      context.fireChannelRead(next);
    }
    isDraining = false;
    if (hasPassed) {
      context.fireChannelReadComplete();
    }
    if (!isRemoving) {
      context.channel().config().setAutoRead(consumer == null ? credit > 0 : pending.isEmpty());
    } else if (!context.isRemoved()) {
      context.pipeline().remove(this);
    }
  }

  /**
   * Returns true if the next chunk may pass. With a consumer, offers it the bytes first and
   * requires that it reads all of them.
   */
  private boolean tryPass(@Nullable Object next) {
    Consumer<ByteBuffer> currentConsumer = consumer;
    if (currentConsumer == null || !(next instanceof HttpContent content)) {
      return next != null && (isRemoving || credit > 0);
    }
    ByteBuf bytes = content.content();
    ByteBuffer left = bytes.nioBuffer();
    currentConsumer.accept(left);
    bytes.skipBytes(left.position());
    return !left.hasRemaining();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    pending.add(message);
    drain();
  }

  /** Releases pending data when the connection closes. */
  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    pending.forEach(ReferenceCountUtil::release);
    pending.clear();
  }
}
