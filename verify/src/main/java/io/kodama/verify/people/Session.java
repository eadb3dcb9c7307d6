package io.kodama.verify.people;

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
final class Session {

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final FrameCodec CODEC = new FrameCodec();
  private static final Duration OPENING = Duration.ofSeconds(5);

  /** Longer than two server heartbeat intervals. */
  private static final Duration SILENCE = Duration.ofSeconds(60);

  private static final int MAX_BYTES = 16 * 1024 * 1024;
  private static final int ABNORMAL = 1006;

  /** A write operation that runs on the writer thread. */
  interface Writing {
    void to(Session session) throws IOException;
  }

  /** The close code and reason. */
  record Ending(int code, String why) {}

  final int number;
  private final WebSocket socket;
  private final LinkedBlockingQueue<Writing> outgoing = new LinkedBlockingQueue<>();
  private final Thread writer;
  private volatile String given = "";

  Session(int number, Entry entry) {
    this.number = number;
    this.socket = new WebSocket(new Target(entry.uri(), null, null, OPENING, MAX_BYTES), RANDOM);
    this.writer = Thread.ofVirtual().name("writer-" + number).unstarted(this::write);
  }

  /**
   * Connects, sends the hello frame, and passes on every frame until the connection closes.
   *
   * @param events receives live events
   */
  Ending run(ClientFrame.Hello hello, Consumer<ServerFrame> sink, Consumer<LiveEvent> events) {
    return run(CODEC.encodeUtf8(hello), text -> read(text, sink, events));
  }

  /** Parses in two passes, because the basic parser reports live events as unknown frames. */
  private static void read(byte[] text, Consumer<ServerFrame> sink, Consumer<LiveEvent> events) {
    AtomicBoolean others = new AtomicBoolean();
    CODEC.parse(
        text,
        frame -> {
          if (frame instanceof ServerFrame.Unknown) {
            others.set(true);
          }
          sink.accept(frame);
        });
    if (others.get()) {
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
  Ending run(byte[] hello, Consumer<byte[]> sink) {
    try {
      socket.open();
      socket.send(hello);
      socket.flush();
      writer.start();
      socket.readTimeout(SILENCE);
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
      return new Ending(e.code(), e.reason());
    } catch (SocketTimeoutException e) {
      return new Ending(ABNORMAL, "the server is silent");
    } catch (IOException e) {
      return new Ending(ABNORMAL, given.isEmpty() ? String.valueOf(e.getMessage()) : given);
    } finally {
      end();
    }
  }

  void enqueue(Writing writing) {
    outgoing.add(writing);
  }

  int waiting() {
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
  void cut(String why) {
    given = why;
    socket.close();
  }

  private void write() {
    try {
      while (true) {
        Writing next = outgoing.take();
        while (next != null) {
          next.to(this);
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
  private void end() {
    socket.close();
    writer.interrupt();
    try {
      writer.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
