package io.kodama.platform.blob.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy that injects faults in front of an S3 store. Thread-safe. */
public final class FaultyS3Proxy implements AutoCloseable {

  /** The fault to apply to a connection. */
  public sealed interface Fault {

    record None() implements Fault {}

    /** Reads the request and never responds. */
    record Silent() implements Fault {}

    /** Responds with 503 Slow Down. */
    record Busy() implements Fault {}

    /** Closes the connection after the given number of bytes to the store. */
    record CutUpload(long after) implements Fault {}

    /** Closes the connection after the given number of bytes from the store. */
    record CutDownload(long after) implements Fault {}
  }

  private static final byte[] BUSY =
      "HTTP/1.1 503 Slow Down\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
          .getBytes(StandardCharsets.US_ASCII);

  private final int storePort;
  private final ServerSocket serverSocket =
      new ServerSocket(0, 512, InetAddress.getLoopbackAddress());
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile Fault currentFault = new Fault.None();

  public FaultyS3Proxy(int storePort) throws IOException {
    this.storePort = storePort;
    Thread.ofVirtual().start(this::accept);
  }

  public int port() {
    return serverSocket.getLocalPort();
  }

  /** Applies the fault to new connections and closes the existing ones. */
  public void setFault(Fault fault) throws IOException {
    currentFault = fault;
    for (Socket socket : open) {
      socket.close();
    }
    open.clear();
    waiting.set(0);
  }

  /** Returns the number of connections waiting for a response that will not come. */
  public int waiting() {
    return waiting.get();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = serverSocket.accept();
        open.add(client);
        Thread.ofVirtual().start(() -> serve(client, currentFault));
      }
    } catch (IOException closed) {
      // The proxy was closed.
    }
  }

  private void serve(Socket client, Fault fault) {
    try {
      switch (fault) {
        case Fault.None() -> forward(client, Long.MAX_VALUE, Long.MAX_VALUE);
        case Fault.CutUpload(long after) -> forward(client, after, Long.MAX_VALUE);
        case Fault.CutDownload(long after) -> forward(client, Long.MAX_VALUE, after);
        case Fault.Silent() -> {
          waiting.incrementAndGet();
          client.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
        case Fault.Busy() -> {
          client.getInputStream().read(new byte[1 << 16]);
          client.getOutputStream().write(BUSY);
          client.close();
        }
      }
    } catch (IOException lost) {
      // Expected.
    }
  }

  private void forward(Socket client, long up, long down) throws IOException {
    Socket upstream = new Socket(InetAddress.getLoopbackAddress(), storePort);
    open.add(upstream);
    Thread.ofVirtual().start(() -> pump(client, upstream, up));
    pump(upstream, client, down);
  }

  private static void pump(Socket from, Socket to, long maxBytes) {
    byte[] buffer = new byte[16 << 10];
    long remaining = maxBytes;
    try (from;
        to;
        InputStream in = from.getInputStream()) {
      int read = in.read(buffer);
      while (read >= 0 && remaining > 0) {
        to.getOutputStream().write(buffer, 0, (int) Math.min(read, remaining));
        remaining -= read;
        read = remaining > 0 ? in.read(buffer) : -1;
      }
    } catch (IOException lost) {
      // The other direction ends as well.
    }
  }

  @Override
  public void close() throws IOException {
    serverSocket.close();
    setFault(new Fault.None());
  }
}
