package io.kodama.core.ingest.rabbit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy between a client and the broker that injects network faults. */
final class FaultyAmqpProxy implements AutoCloseable {

  /** The payload size, class ID and method ID of an AMQP basic.ack frame. */
  private static final String ACK = "\0\0\0\r\0<\0P";

  /** The same for basic.nack. */
  private static final String NACK = "\0\0\0\r\0<\0x";

  private final AtomicInteger droppedConfirms = new AtomicInteger();
  private volatile boolean rejected;
  private final ServerSocket server;
  private final int target;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean dropping;

  FaultyAmqpProxy(int target) throws IOException {
    this.target = target;
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::accept);
  }

  /** Rewrites a broker URI to go through this proxy. */
  String proxiedUri(String uri) {
    return uri.replace(":" + target, ":" + server.getLocalPort());
  }

  /** Closes every connection. */
  void cut() {
    sockets.forEach(FaultyAmqpProxy::closeQuietly);
    sockets.clear();
  }

  /** Drops all data from the broker until {@link #restore}. */
  void dropResponses() {
    dropping = true;
  }

  /** Returns the number of dropped reads that contained a publisher confirm. */
  int droppedConfirms() {
    return droppedConfirms.get();
  }

  /** Returns whether the broker has rejected a published frame. */
  boolean hasSeenRejection() {
    return rejected;
  }

  /** Closes every connection and stops dropping data from the broker. */
  void restore() {
    cut();
    dropping = false;
  }

  @Override
  public void close() {
    closeQuietly(server);
    cut();
  }

  private void accept() {
    try {
      while (true) {
        connect(server.accept());
      }
    } catch (IOException e) {
      cut(); // The proxy was closed.
    }
  }

  private void connect(Socket client) throws IOException {
    try {
      Socket broker = new Socket(InetAddress.getLoopbackAddress(), target);
      client.setTcpNoDelay(true);
      broker.setTcpNoDelay(true);
      sockets.add(client);
      sockets.add(broker);
      Thread.ofVirtual().start(() -> copy(client, broker, false));
      Thread.ofVirtual().start(() -> copy(broker, client, true));
    } catch (IOException e) {
      client.close(); // The broker is unreachable.
    }
  }

  private void copy(Socket from, Socket to, boolean fromBroker) {
    byte[] buffer = new byte[64 * 1024];
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        String response = fromBroker ? new String(buffer, 0, n, StandardCharsets.ISO_8859_1) : "";
        if (response.contains(NACK)) {
          rejected = true;
        }
        if (!fromBroker || !dropping) {
          out.write(buffer, 0, n);
        } else if (response.contains(ACK)) {
          droppedConfirms.incrementAndGet();
        }
      }
    } catch (IOException e) {
      closeQuietly(to); // Close the other side as well.
    }
  }

  private static void closeQuietly(AutoCloseable closeable) {
    try {
      closeable.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
