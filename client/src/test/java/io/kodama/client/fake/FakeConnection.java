package io.kodama.client.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.client.frame.Changes;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.FrameStream;
import io.kodama.client.raw.RawFrame;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;

/** A client connection to the fake server. */
public final class FakeConnection {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final int number;
  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;
  private final FakeServer server;
  private final ReentrantLock writeLock = new ReentrantLock();
  private final List<Post> delayed = new ArrayList<>();
  private final List<ClientFrame> received = new CopyOnWriteArrayList<>();
  private final List<RawFrame> pongs = new CopyOnWriteArrayList<>();
  private volatile boolean welcomed;
  private volatile boolean wantsChanges;
  private volatile List<String> requestedFeatures = List.of();
  private volatile int closeCode;
  private volatile boolean ended;
  private volatile boolean ignoresClose;

  FakeConnection(int number, Socket socket, InputStream in, OutputStream out, FakeServer server) {
    this.number = number;
    this.socket = socket;
    this.in = in;
    this.out = out;
    this.server = server;
  }

  /** Returns the connection number, starting at 1. */
  public int number() {
    return number;
  }

  /** Returns the frames received from the client. */
  public List<ClientFrame> receivedFrames() {
    return received;
  }

  /** Returns the received frames of one type. */
  public <T extends ClientFrame> List<T> receivedFrames(Class<T> type) {
    return received.stream().filter(type::isInstance).map(type::cast).toList();
  }

  public List<RawFrame> pongs() {
    return pongs;
  }

  /** Returns the code of the client's close frame, or 0 if there was none. */
  public int closeCode() {
    return closeCode;
  }

  /** Leaves the client's close frame unanswered and the socket open. */
  public void ignoreClose() {
    ignoresClose = true;
  }

  public boolean isOpen() {
    return !ended;
  }

  public String clientAddress() {
    return socket.getInetAddress().getHostAddress();
  }

  boolean isWelcomed() {
    return welcomed;
  }

  boolean wantsChanges() {
    return wantsChanges;
  }

  /** Returns the features that the client's hello listed. */
  public List<String> requestedFeatures() {
    return requestedFeatures;
  }

  void setWelcomed() {
    welcomed = true;
  }

  void serve() {
    StringBuilder text = new StringBuilder();
    try {
      while (true) {
        RawFrame frame = FrameStream.read(in);
        switch (frame.opcode()) {
          case RawFrame.TEXT, RawFrame.CONTINUATION -> {
            text.append(frame.text());
            if (frame.fin()) {
              JsonNode json = JSON.readTree(text.toString());
              ClientFrame said = WireJson.readFrame(json);
              wantsChanges |= json.path("changes").asBoolean();
              if (json.has("features")) {
                requestedFeatures = List.of(JSON.treeToValue(json.get("features"), String[].class));
              }
              text.setLength(0);
              received.add(said);
              server.handle(this, said);
            }
          }
          case RawFrame.PING -> write(new RawFrame(true, RawFrame.PONG, frame.payload()));
          case RawFrame.PONG -> pongs.add(frame);
          case RawFrame.CLOSE -> {
            closeCode = frame.closeCode();
            if (!ignoresClose) {
              write(new RawFrame(true, RawFrame.CLOSE, frame.payload()));
              return;
            }
          }
          default -> throw new IOException("opcode " + frame.opcode());
        }
      }
    } catch (IOException | UncheckedIOException e) {
      // closed by the client or the test
    } finally {
      drop();
    }
  }

  /** Sends a server frame. */
  public void send(ServerFrame frame) {
    send(WireJson.writeFrame(frame));
  }

  /** Sends arbitrary frames in one WebSocket message. */
  public void send(ObjectNode... frames) {
    List<String> texts = new ArrayList<>();
    for (ObjectNode frame : frames) {
      texts.add(frame.toString());
    }
    write(RawFrame.text(String.join("\n", texts)));
  }

  public static ObjectNode frame(String type) {
    return JSON.createObjectNode().put("type", type);
  }

  public void sendError(String code, long retryAfterMs) {
    send(frame("error").put("code", code).put("message", "").put("retry_after_ms", retryAfterMs));
  }

  public void ping(String payload) {
    write(new RawFrame(true, RawFrame.PING, RawFrame.text(payload).payload()));
  }

  /** Sends a close frame without waiting for the response. */
  public void close(int code) {
    write(RawFrame.close(code, "the test wants it"));
    try {
      socket.shutdownOutput();
    } catch (IOException | UnsupportedOperationException e) {
      drop();
    }
  }

  /** Drops the connection to simulate a network failure. */
  public void drop() {
    ended = true;
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void write(RawFrame frame) {
    writeLock.lock();
    try {
      FrameStream.write(out, frame);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      writeLock.unlock();
    }
  }

  /** Pushes a live message, subject to the configured behavior. */
  void push(Post message) {
    ObjectNode frame = WireJson.typed("message", message);
    writeLock.lock();
    try {
      switch (server.behaviour().onPush(this, message.message())) {
        case PASS -> {
          send(frame);
          delayed.forEach(held -> send(WireJson.typed("message", held)));
          delayed.clear();
        }
        case TWICE -> send(frame, frame);
        case LATE -> delayed.add(message);
        case LOSE -> {}
      }
    } catch (UncheckedIOException e) {
      drop();
    } finally {
      writeLock.unlock();
    }
  }

  /** Pushes message changes, subject to the configured behavior. */
  void push(Changes changes) {
    ObjectNode frame = WireJson.writeChanges(changes);
    try {
      switch (server.behaviour().onPush(this, changes)) {
        case PASS -> send(frame);
        case TWICE -> send(frame, frame);
        case LATE, LOSE -> {}
      }
    } catch (UncheckedIOException e) {
      drop();
    }
  }
}
