package io.kodama.core.gateway.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Uses a real socket with small buffers. */
@EnabledOnOs(OS.LINUX)
class SocketWriterIT {

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
  private final Random random = new Random(23);
  private final List<ByteBuf> buffers = new ArrayList<>();
  private final ByteArrayOutputStream unread = new ByteArrayOutputStream();
  private final AtomicInteger throughNetty = new AtomicInteger();
  private Channel channel;
  private Socket client;
  private SocketWriter writer;

  @BeforeEach
  void connect() throws IOException {
    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port.setReceiveBufferSize(32 * 1024);
      channel =
          new Bootstrap()
              .group(loop)
              .channel(EpollSocketChannel.class)
              .option(ChannelOption.SO_SNDBUF, 32 * 1024)
              .handler(new Counting())
              .connect(port.getLocalSocketAddress())
              .syncUninterruptibly()
              .channel();
      client = port.accept();
      client.setSoTimeout(60_000);
    }
    writer = new SocketWriter(channel, new BufferGrowth(Long.MAX_VALUE, () -> {}));
    onLoop(writer::flush);
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    assertThat(buffers).allMatch(buffer -> buffer.refCnt() == 0, "released");
    assertThat(buffers).allMatch(buffer -> buffer.readerIndex() == 0, "unchanged for others");
  }

  @Test
  void shouldWriteSingleBufferDirectlyToSocket() throws IOException {
    onLoop(() -> writer.writeAndFlush(bytes(200)));

    readAll();
    assertThat(throughNetty).hasValue(0);
  }

  @Test
  void shouldKeepEveryByteInOrderWhileTheSocketFillsAndDrains() throws IOException {
    for (int round = 0; round < 20; round++) {
      onLoop(this::fill);
      readAll();
    }

    assertThat(throughNetty.get())
        .as("both write paths were used")
        .isBetween(1, buffers.size() - 20);
  }

  private void fill() {
    for (int i = 0; i < 500 && writer.isWritable(); i++) {
      if (random.nextInt(8) == 0) {
        writer.write(bytes(random.nextInt(1, 20_000)));
      }
      writer.writeAndFlush(bytes(random.nextInt(1, 17_000)));
    }
    assertThat(writer.isWritable()).isFalse();
  }

  @Test
  void shouldWriteBufferedDataBeforeFinalFrame() throws IOException {
    onLoop(
        () -> {
          writer.write(bytes(200));
          writer.writeLast(bytes(4).duplicate());
        });

    readAll();
  }

  @Test
  void shouldWriteNothingOnceTheChannelIsClosed() throws IOException {
    onLoop(
        () -> {
          writer.write(bytes(200));
          channel.close();
          writer.flush();
        });

    assertThat(client.getInputStream().read()).isEqualTo(-1);
    assertThat(writer.isWritable()).isFalse();
  }

  @Test
  void shouldCloseChannelWhenClientResetsBeforeFlush() {
    loop.submit(
            () -> {
              writer.write(bytes(200));
              client.setSoLinger(true, 0);
              client.close();
              writer.flush();
              return true;
            })
        .syncUninterruptibly();

    await().until(() -> !channel.isOpen());
  }

  private void onLoop(Runnable task) {
    loop.submit(task).syncUninterruptibly();
  }

  private ByteBuf bytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    unread.writeBytes(bytes);
    buffers.add(Unpooled.directBuffer(count).writeBytes(bytes));
    return buffers.getLast();
  }

  private void readAll() throws IOException {
    assertThat(client.getInputStream().readNBytes(unread.size())).isEqualTo(unread.toByteArray());
    unread.reset();
  }

  private final class Counting extends ChannelDuplexHandler {

    @Override
    public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
      throughNetty.incrementAndGet();
      context.write(bytes, promise);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      // Tests close sockets on purpose.
    }
  }
}
