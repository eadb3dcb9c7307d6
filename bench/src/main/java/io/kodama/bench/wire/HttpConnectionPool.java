package io.kodama.bench.wire;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An asynchronous HTTP/1.1 client that sends the headers of a browser. All users share its
 * keep-alive connections, as they would behind a reverse proxy: a connection for each user would
 * exceed the open file limit. Confined to one event loop.
 */
public final class HttpConnectionPool {

  /** Above the server's limit of concurrent requests, so that the pool hides no rejection. */
  private static final int MAX_CONNECTIONS = 1024;

  /** Requests that wait for a connection. Further requests fail. */
  private static final int MAX_WAITING = 100_000;

  /** Half the server's idle timeout, so that no request races with the server's close. */
  private static final long MAX_IDLE_NANOS = Duration.ofSeconds(30).toNanos();

  private static final String BROWSER_HEADERS =
      """
      User-Agent: Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) \
      Chrome/140.0.0.0 Safari/537.36\r
      Accept: application/json\r
      Accept-Encoding: gzip, deflate, br, zstd\r
      Accept-Language: en-US,en;q=0.9\r
      Sec-Fetch-Site: same-origin\r
      Sec-Fetch-Mode: cors\r
      Sec-Fetch-Dest: empty\r
      """;

  private record Request(String text, Consumer<HttpReply> onReply) {}

  private final Bootstrap bootstrap;
  private final URI server;
  private final String headers;
  private final Deque<Connection> idle = new ArrayDeque<>();
  private final Deque<Request> waiting = new ArrayDeque<>();
  private int connections;

  public HttpConnectionPool(WebSocketConnector sockets, EventLoop loop, URI server) {
    this.bootstrap = sockets.bootstrap(loop);
    this.server = server;
    this.headers = " HTTP/1.1\r\nHost: " + server.getRawAuthority() + "\r\n" + BROWSER_HEADERS;
  }

  /**
   * Sends a request.
   *
   * @param json the body in ASCII, or an empty string
   * @param onReply called once, also if the connection fails
   */
  public void send(
      String method, String path, String token, String json, Consumer<HttpReply> onReply) {
    String content =
        method.equals("GET")
            ? ""
            : (json.isEmpty() ? "" : "Content-Type: application/json\r\n")
                + ("Content-Length: " + json.length() + "\r\n");
    String text =
        method
            + " "
            + path
            + headers
            + content
            + "Authorization: Bearer "
            + token
            + "\r\n\r\n"
            + json;
    dispatch(new Request(text, onReply));
  }

  private void dispatch(Request request) {
    while (!idle.isEmpty() && System.nanoTime() - idle.getLast().idleSince > MAX_IDLE_NANOS) {
      idle.removeLast().channel().close();
    }
    if (!idle.isEmpty()) {
      idle.removeFirst().write(request);
    } else if (connections < MAX_CONNECTIONS) {
      connect(request);
    } else if (waiting.size() < MAX_WAITING) {
      waiting.add(request);
    } else {
      request.onReply.accept(HttpReply.FAILED);
    }
  }

  private void connect(Request request) {
    connections++;

    Connection connection = new Connection();
    connection.current = request;
    bootstrap
        .clone()
        .handler(connection)
        .connect(new InetSocketAddress(server.getHost(), server.getPort()))
        .addListener(
            connected -> {
              if (connected.isSuccess()) {
                connection.write(request);
              } else {
                connection.onClosed();
              }
            });
  }

  private final class Connection extends ByteToMessageDecoder {
    private @Nullable Channel channel;
    private @Nullable Request current;
    private long idleSince;

    /** The status of the response whose body is awaited, or 0 while its headers are awaited. */
    private int status;

    private int contentLength;
    private boolean gzipped;

    /** Nginx closes a connection after 1,000 requests. */
    private boolean closing;

    Channel channel() {
      return Objects.requireNonNull(channel);
    }

    void write(Request request) {
      current = request;
      byte[] text = request.text.getBytes(StandardCharsets.ISO_8859_1);
      ByteBuf bytes = channel().alloc().ioBuffer(text.length).writeBytes(text);
      channel().writeAndFlush(bytes, channel().voidPromise());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      channel = context.channel();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if ((status == 0 && !readHeaders(in)) || in.readableBytes() < contentLength) {
        return;
      }
      HttpReply reply =
          new HttpReply(status, gzipped, ByteBufUtil.getBytes(in.readSlice(contentLength)));
      Request request = Objects.requireNonNull(current, "a response without a request");
      status = 0;
      current = null;
      if (closing) {
        context.close();
      } else if (waiting.isEmpty()) {
        idleSince = System.nanoTime();
        idle.addFirst(this);
      } else {
        write(waiting.remove());
      }
      request.onReply.accept(reply);
    }

    private boolean readHeaders(ByteBuf in) {
      String text =
          in.toString(
              in.readerIndex(), Math.min(in.readableBytes(), 2048), StandardCharsets.ISO_8859_1);
      int end = text.indexOf("\r\n\r\n");
      if (end < 0) {
        return false;
      }
      status = Integer.parseInt(text, 9, 12, 10);
      contentLength = 0;
      gzipped = false;
      for (int at = text.indexOf('\n') + 1; at < end; at = text.indexOf('\n', at) + 1) {
        if (text.regionMatches(true, at, "content-length: ", 0, 16)) {
          contentLength = Integer.parseInt(text, at + 16, text.indexOf('\r', at), 10);
        } else if (text.regionMatches(true, at, "content-encoding: gzip", 0, 22)) {
          gzipped = true;
        } else if (text.regionMatches(true, at, "connection: close", 0, 17)) {
          closing = true;
        } else if (text.regionMatches(true, at, "transfer-encoding: ", 0, 19)) {
          throw new IllegalStateException("chunked responses are not supported");
        }
      }
      in.skipBytes(end + 4);
      return true;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
      super.channelInactive(context);
      onClosed();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      context.close();
    }

    void onClosed() {
      connections--;
      idle.remove(this);
      Request request = current;
      current = null;
      if (request != null) {
        request.onReply.accept(HttpReply.FAILED);
      }
      if (!waiting.isEmpty() && !channel().eventLoop().isShuttingDown()) {
        dispatch(waiting.remove());
      }
    }
  }
}
