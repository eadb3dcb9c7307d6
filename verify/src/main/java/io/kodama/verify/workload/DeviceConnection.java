package io.kodama.verify.workload;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.FrameCodec;
import io.kodama.client.frame.FrameHandler;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.ws.ClosedByPeerException;
import io.kodama.client.ws.Target;
import io.kodama.client.ws.WebSocket;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * One WebSocket connection. The device's thread connects and reads. A separate virtual thread does
 * all writing, so a stalled network blocks no other thread.
 */
final class DeviceConnection {

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final FrameCodec CODEC = new FrameCodec();
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Longer than two server heartbeat intervals. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

  private static final int MAX_BYTES = 16 * 1024 * 1024;
  private static final int ABNORMAL_CLOSURE = 1006;

  /** A write operation that runs on the writer thread. */
  interface WriteTask {
    void writeTo(DeviceConnection session) throws IOException;
  }

  /** The close code and reason. */
  record CloseStatus(int code, String why) {}

  final int number;
  private final WebSocket socket;
  private final LinkedBlockingQueue<WriteTask> outgoing = new LinkedBlockingQueue<>();
  private final Thread writer;
  private volatile String abortReason = "";

  DeviceConnection(int number, ServerEndpoint entry) {
    this.number = number;
    this.socket =
        new WebSocket(new Target(entry.uri(), null, null, CONNECT_TIMEOUT, MAX_BYTES), RANDOM);
    this.writer = Thread.ofVirtual().name("writer-" + number).unstarted(this::runWriter);
  }

  /**
   * Connects, sends the hello frame, and passes on every frame until the connection closes.
   *
   * @param events receives live events
   */
  CloseStatus run(ClientFrame.Hello hello, Consumer<ServerFrame> sink, Consumer<LiveEvent> events) {
    return run(CODEC.encodeUtf8(hello), text -> read(text, sink, events));
  }

  /** Parses in two passes, because the basic parser reports live events as unknown frames. */
  private static void read(byte[] text, Consumer<ServerFrame> sink, Consumer<LiveEvent> events) {
    AtomicBoolean hasUnknownFrames = new AtomicBoolean();
    CODEC.parse(
        text,
        frame -> {
          if (frame instanceof ServerFrame.Unknown) {
            hasUnknownFrames.set(true);
          }
          sink.accept(frame);
        });
    if (hasUnknownFrames.get()) {
      CODEC.parsePosts(
          text,
          new FrameHandler() {
            @Override
            public void onEvent(LiveEvent event) {
              events.accept(event);
            }
          });
    }
  }

  /**
   * Like the other overload, but with raw bytes.
   *
   * @param sink receives the text of each WebSocket message
   */
  CloseStatus run(byte[] hello, Consumer<byte[]> sink) {
    try {
      socket.open();
      socket.send(hello);
      socket.flush();
      writer.start();
      socket.readTimeout(READ_TIMEOUT);
      WebSocket.Watcher watcher =
          new WebSocket.Watcher() {
            @Override
            public void pinged() {
              enqueue(session -> session.socket.answerPing());
            }
          };
      while (true) {
        sink.accept(socket.receive(watcher));
      }
    } catch (ClosedByPeerException e) {
      return new CloseStatus(e.code(), e.reason());
    } catch (SocketTimeoutException e) {
      return new CloseStatus(ABNORMAL_CLOSURE, "no data from the server");
    } catch (IOException e) {
      return new CloseStatus(
          ABNORMAL_CLOSURE, abortReason.isEmpty() ? String.valueOf(e.getMessage()) : abortReason);
    } finally {
      shutdown();
    }
  }

  void enqueue(WriteTask task) {
    outgoing.add(task);
  }

  int queuedWrites() {
    return outgoing.size();
  }

  /** Call only on the writer thread. */
  void send(ClientFrame frame) throws IOException {
    send(CODEC.encodeUtf8(frame));
  }

  /** Call only on the writer thread. */
  void send(byte[] text) throws IOException {
    socket.send(text);
  }

  /** Drops the connection like a network failure. Thread-safe. */
  void abort(String reason) {
    abortReason = reason;
    socket.close();
  }

  private void runWriter() {
    try {
      while (true) {
        WriteTask next = outgoing.take();
        while (next != null) {
          next.writeTo(this);
          next = outgoing.poll();
        }
        socket.flush();
      }
    } catch (IOException e) {
      socket.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Closes the socket and waits for the writer thread to exit. */
  private void shutdown() {
    socket.close();
    writer.interrupt();
    try {
      writer.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
