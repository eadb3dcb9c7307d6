package io.kodama.client.fake;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.client.fake.FakeHttpApi.Response;
import io.kodama.client.frame.Changes;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.PostPage;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.Position;
import io.kodama.client.http.PositionPage;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ServerSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A fake server for one user, {@code me}, with rooms that tests populate. Each room has one log,
 * deduplicated by {@code (user, client_id)}. Thread-safe.
 */
public final class FakeServer implements AutoCloseable {

  public static final String ME = "me";

  /** Small, so that the client's writes block soon after the server stops reading. */
  private static final int RECEIVE_BUFFER = 64 * 1024;

  private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");

  private final ServerSocket serverSocket;
  private final String scheme;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, FakeRoom> rooms = new LinkedHashMap<>();
  private final Map<String, Long> readSeqs = new LinkedHashMap<>();
  private final List<FakeConnection> connections = new CopyOnWriteArrayList<>();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final FakeLiveEvents events = new FakeLiveEvents();
  private final FakeHttpApi http = new FakeHttpApi(this);
  private final AtomicInteger upgrades = new AtomicInteger();
  private volatile FakeServerBehaviour behaviour = new FakeServerBehaviour() {};
  private volatile long heartbeatMs = 10_000;
  private volatile int welcomeRooms = 1_000;
  private volatile int pageRooms = 500;
  private volatile String retryAfter = "";

  public FakeServer() {
    this(ServerSocketFactory.getDefault(), "http");
  }

  /**
   * @param scheme the URI scheme of its address
   */
  public FakeServer(ServerSocketFactory sockets, String scheme) {
    this.scheme = scheme;
    try {
      this.serverSocket = sockets.createServerSocket();
      serverSocket.setReceiveBufferSize(RECEIVE_BUFFER);
      serverSocket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().name("fake-server").start(this::accept);
  }

  public URI uri() {
    return URI.create(scheme + "://127.0.0.1:" + serverSocket.getLocalPort());
  }

  public FakeServer withBehaviour(FakeServerBehaviour newBehaviour) {
    behaviour = newBehaviour;
    return this;
  }

  FakeServerBehaviour behaviour() {
    return behaviour;
  }

  public FakeServer heartbeat(long millis) {
    heartbeatMs = millis;
    return this;
  }

  /** Sets the number of rooms in a welcome and in a page of {@code GET /rooms}. */
  public FakeServer pages(int inWelcome, int inPage) {
    welcomeRooms = inWelcome;
    pageRooms = inPage;
    return this;
  }

  /** Sets the {@code Retry-After} header for rejected upgrades. */
  public FakeServer retryAfter(String seconds) {
    retryAfter = seconds;
    return this;
  }

  // --- test controls and inspection

  public FakeServer room(String... roomIds) {
    lock.lock();
    try {
      for (String roomId : roomIds) {
        rooms.putIfAbsent(roomId, new FakeRoom(roomId));
      }
      return this;
    } finally {
      lock.unlock();
    }
  }

  /** Posts a message from another user. */
  public void post(String roomId, String content) {
    store(roomId, "other", UUID.randomUUID().toString(), content, "text", true);
  }

  /** Stores messages from another user without pushing them. */
  public void postWithoutPush(String roomId, int messages) {
    for (int i = 0; i < messages; i++) {
      store(roomId, "other", UUID.randomUUID().toString(), "untold", "text", false);
    }
  }

  /** Simulates restoring a backup by discarding all later messages. */
  public void restore(String roomId, int lastSeq) {
    restore(roomId, lastSeq, Long.MAX_VALUE);
  }

  public void restore(String roomId, int lastSeq, long lastRev) {
    lock.lock();
    try {
      getOrCreateRoom(roomId).restore(lastSeq, lastRev);
      readSeqs.computeIfPresent(roomId, (room, seq) -> Math.min(seq, lastSeq));
    } finally {
      lock.unlock();
    }
  }

  public List<Message> log(String roomId) {
    return posts(roomId).stream().map(Post::message).toList();
  }

  /** Returns the current state of a room's messages. */
  public List<Post> posts(String roomId) {
    return inRoom(roomId, room -> room == null ? List.of() : List.copyOf(room.log()));
  }

  private FakeRoom getOrCreateRoom(String roomId) {
    return rooms.computeIfAbsent(roomId, FakeRoom::new);
  }

  /**
   * Reads or changes a room, and pushes any changes to the subscribed connections.
   *
   * @param action receives null if the room does not exist
   */
  <T> T inRoom(String roomId, Function<@Nullable FakeRoom, T> action) {
    lock.lock();
    try {
      FakeRoom room = rooms.get(roomId);
      long before = room == null ? 0 : room.rev();
      T result = action.apply(room);
      if (room != null && room.rev() > before) {
        Changes changes = room.pushedChanges(before);
        connections.stream()
            .filter(connection -> connection.isWelcomed() && connection.isOpen())
            .filter(FakeConnection::wantsChanges)
            .forEach(connection -> connection.push(changes));
      }
      return result;
    } finally {
      lock.unlock();
    }
  }

  /** Edits a message as another user. */
  public void edit(String roomId, long seq, String content) {
    change(roomId, room -> room.edit(seq, content));
  }

  public void delete(String roomId, long seq) {
    change(roomId, room -> room.delete(seq));
  }

  public void react(String roomId, long seq, String userId, String reaction, boolean on) {
    change(roomId, room -> room.react(seq, userId, reaction, on));
  }

  private void change(String roomId, Consumer<FakeRoom> action) {
    inRoom(
        roomId,
        room -> {
          action.accept(Objects.requireNonNull(room));
          return true;
        });
  }

  public FakeLiveEvents events() {
    return events;
  }

  public long readSeq(String roomId) {
    lock.lock();
    try {
      return readSeqs.getOrDefault(roomId, 0L);
    } finally {
      lock.unlock();
    }
  }

  /** Returns all connections so far, oldest first. */
  public List<FakeConnection> connections() {
    return connections;
  }

  public FakeConnection connection() {
    return connections.getLast();
  }

  /** Returns the frames of one type received on all connections. */
  public <T extends ClientFrame> List<T> receivedFrames(Class<T> type) {
    return connections.stream()
        .flatMap(connection -> connection.receivedFrames(type).stream())
        .toList();
  }

  /** Returns the request lines of all HTTP API calls. */
  public List<String> requests() {
    return requests;
  }

  public int upgrades() {
    return upgrades.get();
  }

  // --- HTTP

  private void accept() {
    try {
      while (true) {
        Socket socket = serverSocket.accept();
        sockets.add(socket);
        Thread.ofVirtual().name("fake-connection").start(() -> serve(socket));
      }
    } catch (IOException e) {
      sockets.forEach(FakeServer::closeQuietly);
    }
  }

  private void serve(Socket socket) {
    try {
      InputStream in = new BufferedInputStream(socket.getInputStream());
      OutputStream out = new BufferedOutputStream(socket.getOutputStream());
      List<String> head = head(in);
      String length = header(head, "Content-Length");
      byte[] body = in.readNBytes(length.isEmpty() ? 0 : Integer.parseInt(length));
      Response answer = http.handle(head.getFirst(), new String(body, StandardCharsets.UTF_8));
      if (answer != null) {
        requests.add(head.getFirst());
        String text = answer.body() == null ? "" : answer.body().toString();
        respond(out, answer.status() + " Answer", "Content-Type: application/json\r\n", text);
        socket.close();
        return;
      }
      int number = upgrades.incrementAndGet();
      int status = behaviour.onUpgrade(number);
      if (status == 0) {
        in.transferTo(OutputStream.nullOutputStream());
      } else if (status != 101) {
        respond(out, status + " Refused", "Retry-After: " + retryAfter + "\r\n", "");
        socket.close();
      } else {
        upgrade(head, out);
        FakeConnection connection = new FakeConnection(number, socket, in, out, this);
        connections.add(connection);
        connection.serve();
        events.onDisconnected(connection);
      }
    } catch (IOException | UncheckedIOException e) {
      closeQuietly(socket);
    }
  }

  private static List<String> head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (!head.toString().endsWith("\r\n\r\n")) {
      int c = in.read();
      if (c < 0) {
        throw new IOException("closed");
      }
      head.append((char) c);
    }
    return head.toString().lines().toList();
  }

  private static void upgrade(List<String> head, OutputStream out) throws IOException {
    String key = header(head, "Sec-WebSocket-Key");
    String answer =
        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Protocol: kodama.v1\r\nSec-WebSocket-Accept: "
            + accept(key)
            + "\r\n\r\n";
    out.write(answer.getBytes(StandardCharsets.US_ASCII));
    out.flush();
  }

  private static String header(List<String> head, String name) {
    return head.stream()
        .filter(line -> line.startsWith(name + ": "))
        .map(line -> line.substring(name.length() + 2))
        .findFirst()
        .orElse("");
  }

  /** RFC 6455, 4.2.2. */
  public static String accept(String key) {
    try {
      return Base64.getEncoder()
          .encodeToString(
              MessageDigest.getInstance("SHA-1")
                  .digest(
                      (key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11")
                          .getBytes(StandardCharsets.US_ASCII)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  ObjectNode roomPage(int from) {
    lock.lock();
    try {
      List<String> ids = List.copyOf(rooms.keySet());
      int to = Math.min(ids.size(), from + pageRooms);
      return WireJson.write(
          new PositionPage(
              ids.subList(from, to).stream().map(this::position).toList(),
              to < ids.size() ? Integer.toString(to) : null));
    } finally {
      lock.unlock();
    }
  }

  private Position position(String id) {
    FakeRoom room = getOrCreateRoom(id);
    return new Position(id, room.log().size(), readSeqs.getOrDefault(id, 0L), room.rev());
  }

  private static void respond(OutputStream out, String status, String headers, String body)
      throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    String head = "HTTP/1.1 " + status + "\r\n" + headers + "Connection: close\r\nContent-Length: ";
    out.write((head + bytes.length + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    out.write(bytes);
    out.flush();
  }

  // --- WebSocket protocol

  void handle(FakeConnection connection, ClientFrame frame) {
    if (!behaviour.onFrame(connection, frame)) {
      return;
    }
    switch (frame) {
      case ClientFrame.Hello hello -> {
        if (behaviour.onHello(connection, hello)) {
          welcome(connection, hello);
        }
      }
      case ClientFrame.Send send -> send(connection, send);
      case ClientFrame.Sync sync -> sync(connection, sync);
      case ClientFrame.Read read -> read(read);
      case ClientFrame.Delivered _ -> {}
      case ClientFrame.Typing _, ClientFrame.WatchPresence _, ClientFrame.Focus _ -> {}
      case ClientFrame.Watch watch -> events.watch(connection, watch.roomIds(), rooms.keySet());
      case ClientFrame.Event event -> events.publish(event, connection);
      case ClientFrame.Ping _ -> connection.send(new ServerFrame.Pong(TIME));
    }
  }

  /** Sends the welcome for a hello. */
  public void welcome(FakeConnection connection, ClientFrame.Hello hello) {
    lock.lock();
    try {
      List<ServerFrame.RoomPosition> positions =
          rooms.entrySet().stream()
              .limit(welcomeRooms)
              .map(
                  room ->
                      new ServerFrame.RoomPosition(
                          room.getKey(),
                          room.getValue().log().size(),
                          readSeqs.getOrDefault(room.getKey(), 0L)))
              .toList();
      connection.setWelcomed();
      Map<String, Long> revs = new LinkedHashMap<>();
      rooms.forEach((roomId, room) -> revs.put(roomId, room.rev()));
      ServerFrame.Welcome welcome =
          new ServerFrame.Welcome(
              ME,
              hello.deviceId(),
              "session-" + connection.number(),
              "fake",
              heartbeatMs,
              4000,
              positions,
              rooms.size() > welcomeRooms);
      ObjectNode frame = WireJson.writeWelcome(welcome, revs);
      connection.requestedFeatures().stream()
          .filter(feature -> behaviour.supports(connection, feature))
          .forEach(feature -> frame.withArrayProperty("features").add(feature));
      connection.send(frame);
    } finally {
      lock.unlock();
    }
  }

  private void send(FakeConnection connection, ClientFrame.Send send) {
    switch (behaviour.onSend(connection, send)) {
      case ACK -> {
        store(send);
        ack(connection, send);
      }
      case ACK_TWICE -> {
        store(send);
        ack(connection, send);
        ack(connection, send);
      }
      case STORE_AND_DROP -> {
        store(send);
        connection.drop();
      }
      case DROP -> connection.drop();
      case SWALLOW -> {}
      case BUSY -> refuse(connection, send, "busy");
      case RATE_LIMITED -> refuse(connection, send, "rate_limited");
      case INTERNAL -> refuse(connection, send, "internal");
      case NOT_MEMBER -> refuse(connection, send, "not_member");
    }
  }

  private void store(ClientFrame.Send send) {
    store(send.roomId(), ME, send.clientId(), send.content(), send.messageType(), true);
  }

  public void ack(FakeConnection connection, ClientFrame.Send send) {
    connection.send(new ServerFrame.Ack(send.clientId(), TIME));
  }

  private static void refuse(FakeConnection connection, ClientFrame.Send send, String code) {
    connection.send(
        new ServerFrame.Refusal(
            ErrorCode.of(code), code, "not now", send.clientId(), send.roomId(), 20L));
  }

  private void store(
      String roomId, String userId, String clientId, String content, String type, boolean told) {
    lock.lock();
    try {
      Post post = getOrCreateRoom(roomId).add(userId, clientId, content, type);
      if (post != null && told) {
        connections.stream()
            .filter(connection -> connection.isWelcomed() && connection.isOpen())
            .forEach(connection -> connection.push(post));
      }
    } finally {
      lock.unlock();
    }
  }

  /** Responds to a sync with the stored messages. */
  public void sync(FakeConnection connection, ClientFrame.Sync sync) {
    PostPage page =
        inRoom(
            sync.roomId(),
            room ->
                room == null
                    ? new PostPage(List.of(), 0, false, false, false)
                    : room.after(sync.afterSeq(), sync.limit()));
    connection.send(WireJson.writePage(sync.roomId(), page));
  }

  private void read(ClientFrame.Read read) {
    lock.lock();
    try {
      readSeqs.merge(read.roomId(), read.seq(), Math::max);
    } finally {
      lock.unlock();
    }
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      serverSocket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    sockets.forEach(FakeServer::closeQuietly);
  }
}
