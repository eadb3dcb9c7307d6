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

/** Stands before a store and behaves as stores do on a bad day. Thread-safe. */
public final class BadStore implements AutoCloseable {

  /** What happens to a connection. */
  public sealed interface Day {

    record Good() implements Day {}

    /** It takes what comes, and says nothing. */
    record Silent() implements Day {}

    /** It says that it has too much to do. */
    record Busy() implements Day {}

    /** It is lost after so many bytes to the store. */
    record CutUpload(long after) implements Day {}

    /** It is lost after so many bytes from the store. */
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

  /** From now on; connections of before are lost. */
  public void have(Day day) throws IOException {
    today = day;
    for (Socket socket : open) {
      socket.close();
    }
    open.clear();
    waiting.set(0);
  }

  /** How many wait for an answer that does not come. */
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
      // The test is over.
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
      // So it is meant.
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
      // The other half ends with it.
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
    have(new Day.Good());
  }
}
