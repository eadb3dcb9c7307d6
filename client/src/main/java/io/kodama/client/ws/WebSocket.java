package io.kodama.client.ws;

import io.kodama.client.raw.FrameStream;
import io.kodama.client.raw.RawFrame;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A client WebSocket. One thread opens it and then reads, any other thread may write, and {@link
 * #close} unblocks all of them.
 *
 * <p>Reading never waits for writing: the most recent ping is stored (RFC 6455, 5.5.3) until {@link
 * #answerPing} is called.
 */
public final class WebSocket implements AutoCloseable {

  private static final int MAX_CONTROL_PAYLOAD = 125;
  private static final long CLOSE_WAIT_MILLIS = 100;

  /** Observes {@link #receive}, on the reading thread. Must not block. */
  public interface Watcher {

    /** Called before waiting for the next frame. */
    default void waiting() {}

    /** Called when a frame of any type arrives. */
    default void heard() {}

    /** Called when a ping needs a pong. */
    default void pinged() {}
  }

  private final Target target;
  private final RandomGenerator random;
  private final ReentrantLock writeLock = new ReentrantLock();
  private final AtomicReference<byte @Nullable []> ping = new AtomicReference<>();
  private final AtomicReference<@Nullable Socket> tcp = new AtomicReference<>();
  private volatile boolean closed;
  private InputStream in = InputStream.nullInputStream();
  private OutputStream out = OutputStream.nullOutputStream();

  /**
   * @param random generates the masks and the handshake key; must be thread-safe and unpredictable
   *     to intermediaries (RFC 6455, 5.3)
   */
  public WebSocket(Target target, RandomGenerator random) {
    this.target = target;
    this.random = random;
  }

  /**
   * Connects and performs the upgrade, trying each address of the host.
   *
   * @throws HandshakeException if the server responds but does not accept the upgrade
   */
  public void open() throws IOException {
    long deadline = System.nanoTime() + target.timeout().toNanos();
    Socket socket = connect(deadline);
    socket.setTcpNoDelay(true);
    socket.setKeepAlive(true);
    socket.setSoTimeout(remainingMillis(deadline));
    Socket stream = target.isSecure() ? startTls(socket) : socket;
    in = new BufferedInputStream(stream.getInputStream());
    out = new BufferedOutputStream(stream.getOutputStream());
    WebSocketHandshake handshake = new WebSocketHandshake(target, random);
    handshake.sendRequest(out);
    handshake.verifyResponse(in);
    socket.setSoTimeout(0);
  }

  private Socket connect(long deadline) throws IOException {
    IOException failure = new SocketException(target.server().getHost() + " has no address");
    for (InetAddress address : InetAddress.getAllByName(target.server().getHost())) {
      Socket socket = new Socket();
      tcp.set(socket);
      try {
        if (closed) {
          throw new SocketException("closed while connecting");
        }
        if (target.from() != null) {
          socket.bind(new InetSocketAddress(target.from(), 0));
        }
        socket.connect(new InetSocketAddress(address, target.port()), remainingMillis(deadline));
        return socket;
      } catch (IOException e) {
        socket.close();
        e.addSuppressed(failure);
        failure = e;
      }
    }
    throw failure;
  }

  private SSLSocket startTls(Socket socket) throws IOException {
    SSLSocketFactory factory =
        target.tls() == null
            ? (SSLSocketFactory) SSLSocketFactory.getDefault()
            : target.tls().getSocketFactory();
    SSLSocket tlsSocket =
        (SSLSocket) factory.createSocket(socket, target.server().getHost(), target.port(), true);
    SSLParameters parameters = tlsSocket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    tlsSocket.setSSLParameters(parameters);
    tlsSocket.startHandshake();
    return tlsSocket;
  }

  private static int remainingMillis(long deadline) throws SocketTimeoutException {
    long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    if (millis <= 0) {
      throw new SocketTimeoutException("connection timed out");
    }
    return (int) Math.min(millis, Integer.MAX_VALUE);
  }

  /**
   * Sets how long {@link #receive} waits for data before it throws {@link SocketTimeoutException},
   * after which the socket must be closed. Zero disables the timeout.
   */
  public void readTimeout(Duration timeout) throws IOException {
    Socket socket = tcp.get();
    if (socket != null) {
      socket.setSoTimeout((int) Math.min(timeout.toMillis(), Integer.MAX_VALUE));
    }
  }

  /**
   * Blocks until the next text message arrives and returns its UTF-8 bytes.
   *
   * @throws ClosedByPeerException if the peer sends a close frame, which is echoed
   * @throws IOException if the connection ends in any other way or the peer violates the protocol
   */
  public byte[] receive(Watcher watcher) throws IOException {
    ByteArrayOutputStream fragments = new ByteArrayOutputStream(0);
    boolean fragmented = false;
    while (true) {
      watcher.waiting();
      RawFrame frame = FrameStream.read(in, target.maxMessageBytes() - fragments.size());
      watcher.heard();
      if (frame.opcode() >= RawFrame.CLOSE
          && (!frame.fin() || frame.payload().length > MAX_CONTROL_PAYLOAD)) {
        throw new IOException("control frame is too long or fragmented");
      }
      switch (frame.opcode()) {
        case RawFrame.TEXT, RawFrame.CONTINUATION -> {
          if (fragmented != (frame.opcode() == RawFrame.CONTINUATION)) {
            throw new IOException("invalid sequence of message fragments");
          }
          if (frame.fin() && !fragmented) {
            return frame.payload();
          }
          fragmented = true;
          fragments.write(frame.payload());
          if (frame.fin()) {
            return fragments.toByteArray();
          }
        }
        case RawFrame.PING -> {
          ping.set(frame.payload());
          watcher.pinged();
        }
        case RawFrame.PONG -> {}
        case RawFrame.CLOSE -> {
          echoClose(frame);
          throw new ClosedByPeerException(frame.closeCode(), frame.closeReason());
        }
        default -> throw new IOException("unexpected opcode " + frame.opcode());
      }
    }
  }

  /** Buffers a text message. Blocks while the socket's send buffer is full. */
  public void send(byte[] utf8) throws IOException {
    append(new RawFrame(true, RawFrame.TEXT, utf8));
  }

  /**
   * Buffers the pong for the most recent ping.
   *
   * @return false if there was no ping
   */
  public boolean answerPing() throws IOException {
    byte[] payload = ping.getAndSet(null);
    if (payload == null) {
      return false;
    }
    append(new RawFrame(true, RawFrame.PONG, payload));
    return true;
  }

  /** Sends a close frame. The peer's response ends {@link #receive}. */
  public void sendClose(int code, String reason) throws IOException {
    append(RawFrame.close(code, reason));
    flush();
  }

  /** Writes the buffered frames. Blocks while the socket's send buffer is full. */
  public void flush() throws IOException {
    writeLock.lock();
    try {
      out.flush();
    } finally {
      writeLock.unlock();
    }
  }

  private void append(RawFrame frame) throws IOException {
    writeLock.lock();
    try {
      FrameStream.appendMasked(out, frame, random);
    } finally {
      writeLock.unlock();
    }
  }

  /** Echoes a close frame, unless a writer is blocked, because the reader must not block too. */
  private void echoClose(RawFrame close) {
    try {
      if (writeLock.tryLock(CLOSE_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
        try {
          FrameStream.writeMasked(out, close, random);
        } catch (IOException ignored) {
          close(); // the peer did not wait for the response
        } finally {
          writeLock.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Closes the TCP connection and unblocks all calls. Idempotent. */
  @Override
  public void close() {
    closed = true;
    Socket socket = tcp.get();
    if (socket != null) {
      try {
        socket.close();
      } catch (IOException e) {
        // A failed close still leaves the socket disconnected.
        tcp.set(null);
      }
    }
  }
}
