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
public final class BadStore implements AutoCloseable {

  /** The fault to apply to a connection. */
  public sealed interface Day {

    record Good() implements Day {}

    /** Reads the request and never responds. */
    record Silent() implements Day {}

    /** Responds with 503 Slow Down. */
    record Busy() implements Day {}

    /** Closes the connection after the given number of bytes to the store. */
    record CutUpload(long after) implements Day {}

    /** Closes the connection after the given number of bytes from the store. */
    record CutDownload(long after) implements Day {}
  }

  private static final byte[] BUSY =
      "HTTP/1.1 503 Slow Down\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
          .getBytes(StandardCharsets.US_ASCII);

  private final int store;
  private final ServerSocket listening = new ServerSocket(0, 512, InetAddress.getLoopbackAddress());
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile Day today = new Day.Good();

  public BadStore(int store) throws IOException {
    this.store = store;
    Thread.ofVirtual().start(this::accept);
  }

  public int port() {
    return listening.getLocalPort();
  }

  /** Applies the fault to new connections and closes the existing ones. */
  public void have(Day day) throws IOException {
    today = day;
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
        Socket client = listening.accept();
        open.add(client);
        Thread.ofVirtual().start(() -> serve(client, today));
      }
    } catch (IOException closed) {
      // The proxy was closed.
    }
  }

  private void serve(Socket client, Day day) {
    try {
      switch (day) {
        case Day.Good() -> join(client, Long.MAX_VALUE, Long.MAX_VALUE);
        case Day.CutUpload(long after) -> join(client, after, Long.MAX_VALUE);
        case Day.CutDownload(long after) -> join(client, Long.MAX_VALUE, after);
        case Day.Silent() -> {
          waiting.incrementAndGet();
          client.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
        case Day.Busy() -> {
          client.getInputStream().read(new byte[1 << 16]);
          client.getOutputStream().write(BUSY);
          client.close();
        }
      }
    } catch (IOException lost) {
      // Expected.
    }
  }

  private void join(Socket client, long up, long down) throws IOException {
    Socket far = new Socket(InetAddress.getLoopbackAddress(), store);
    open.add(far);
    Thread.ofVirtual().start(() -> pump(client, far, up));
    pump(far, client, down);
  }

  private static void pump(Socket from, Socket to, long most) {
    byte[] buffer = new byte[16 << 10];
    long left = most;
    try (from;
        to;
        InputStream in = from.getInputStream()) {
      int read = in.read(buffer);
      while (read >= 0 && left > 0) {
        to.getOutputStream().write(buffer, 0, (int) Math.min(read, left));
        left -= read;
        read = left > 0 ? in.read(buffer) : -1;
      }
    } catch (IOException lost) {
      // The other direction ends as well.
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
    have(new Day.Good());
  }
}
