package io.kodama.bench.load;

import io.kodama.bench.wire.FrameListener;
import io.kodama.bench.wire.MinimalWebSocket;
import io.kodama.bench.wire.WebSocketConnector;
import io.kodama.client.Backoff;
import io.kodama.client.SeqCursor;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.ServerFrame;
import io.netty.channel.EventLoop;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A simulated user with one device.
 *
 * <p>Sends messages, retries temporary rejections with the same ID, verifies that each room arrives
 * in order without gaps, closes gaps with {@code sync}, and reconnects. Methods run on the socket's
 * event loop unless noted otherwise.
 */
public final class SimulatedUser implements FrameListener {

  private static final String DEVICE = "bench";
  private static final int SYNC_LIMIT = 200;
  private static final long RETRY_MS = 50;

  /** Backoff for a {@code sync} that is rejected or does not yet return an announced message. */
  private static final Backoff SYNC_BACKOFF =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  /** Runs a delayed retry of a {@code sync} on the member's event loop. Tests replace it. */
  interface SyncScheduler {
    void schedule(EventLoop loop, Runnable retry, long delayMillis);
  }

  private final int number;
  private final String userId;
  private final String token;
  private final MessageLedger ledger;
  private final WebSocketConnector sockets;
  private final EventLoop loop;
  private final SyncScheduler syncScheduler;
  private final List<SimulatedRoom> rooms;
  private final SeqCursor[] cursors;
  private final boolean[] syncing;
  private final int[] syncAttempts;
  private final Set<Integer> unacked = new HashSet<>();
  private final @Nullable String localAddress;
  private List<URI> gateways = List.of();
  private int attempts;
  private volatile @Nullable MinimalWebSocket socket;
  private volatile boolean online;
  private volatile boolean disconnecting;
  private volatile long welcomedNanos;
  private final CompletableFuture<Void> welcome = new CompletableFuture<>();

  SimulatedUser(
      int number,
      String userId,
      String token,
      MessageLedger ledger,
      WebSocketConnector sockets,
      List<SimulatedRoom> rooms,
      @Nullable String localAddress) {
    this(
        number,
        userId,
        token,
        ledger,
        sockets,
        rooms,
        localAddress,
        (loop, retry, delayMillis) -> loop.schedule(retry, delayMillis, TimeUnit.MILLISECONDS));
  }

  SimulatedUser(
      int number,
      String userId,
      String token,
      MessageLedger ledger,
      WebSocketConnector sockets,
      List<SimulatedRoom> rooms,
      @Nullable String localAddress,
      SyncScheduler syncScheduler) {
    this.number = number;
    this.userId = userId;
    this.token = token;
    this.ledger = ledger;
    this.sockets = sockets;
    this.loop = sockets.nextLoop();
    this.rooms = List.copyOf(rooms);
    this.cursors = new SeqCursor[rooms.size()];
    Arrays.setAll(cursors, room -> new SeqCursor(0));
    this.syncing = new boolean[rooms.size()];
    this.syncAttempts = new int[rooms.size()];
    this.localAddress = localAddress;
    this.syncScheduler = syncScheduler;
  }

  public String token() {
    return token;
  }

  public String userId() {
    return userId;
  }

  public List<SimulatedRoom> rooms() {
    return rooms;
  }

  /** Returns whether the current connection has received {@code welcome}. Thread-safe. */
  public boolean isOnline() {
    return online;
  }

  /** Returns the {@link System#nanoTime} of the last {@code welcome}. Thread-safe. */
  public long welcomedNanos() {
    return welcomedNanos;
  }

  /**
   * Returns the last contiguous {@code seq} received in a room. Exact once no messages are in
   * flight.
   */
  long position(SimulatedRoom room) {
    return cursors[indexOf(room)].position();
  }

  /**
   * Connects, and reconnects to the next gateway whenever the connection is lost. The future
   * completes on the first {@code welcome}, or fails if the first attempt fails. Call once, from
   * any thread.
   */
  public CompletableFuture<Void> connect(List<URI> to) {
    gateways = to;
    open();
    return welcome;
  }

  /** Disconnects permanently. Thread-safe. */
  public void disconnect() {
    disconnecting = true;
    MinimalWebSocket open = socket;
    if (open != null) {
      open.close();
    }
  }

  /** Drops the connection to simulate a network outage. The user then reconnects. Thread-safe. */
  public void dropConnection() {
    MinimalWebSocket open = socket;
    if (open != null) {
      open.close();
    }
  }

  private void open() {
    sockets.connect(loop, gateways.get((number + attempts) % gateways.size()), localAddress, this);
  }

  /** Returns this user's event loop, which stays the same across reconnects. Thread-safe. */
  EventLoop loop() {
    return loop;
  }

  private MinimalWebSocket socket() {
    MinimalWebSocket open = socket;
    if (open == null) {
      throw new IllegalStateException("member " + number + " has no connection");
    }
    return open;
  }

  /**
   * Registers a message in the ledger and writes it to the socket's buffer. While disconnected, the
   * message is sent after the next {@code welcome}.
   *
   * @param dueNanos the scheduled send time
   */
  void send(SimulatedRoom room, long dueNanos) {
    int message = ledger.register(dueNanos, number, room);
    unacked.add(message);
    MinimalWebSocket open = socket;
    if (open != null && online) {
      open.write(room.template(), message);
    }
  }

  void flush() {
    MinimalWebSocket open = socket;
    if (open != null) {
      open.flush();
    }
  }

  /** Sends any other frame. Does nothing while disconnected. */
  public void sendFrame(ClientFrame frame) {
    MinimalWebSocket open = socket;
    if (open != null && online) {
      loop.execute(
          () -> {
            if (online) {
              open.send(frame);
            }
          });
    }
  }

  /** Moves the read marker of every room to the last message received. Thread-safe. */
  public void markRead() {
    loop.execute(
        () -> {
          MinimalWebSocket open = socket;
          if (open == null || !online) {
            return;
          }
          for (int i = 0; i < cursors.length; i++) {
            if (cursors[i].position() > 0) {
              open.send(new ClientFrame.Read(rooms.get(i).id(), cursors[i].position()));
            }
          }
        });
  }

  @Override
  public void onUpgraded(MinimalWebSocket open) {
    socket = open;
    open.send(new ClientFrame.Hello(token, DEVICE, true));
  }

  @Override
  public void onAck(long message) {
    if (!ledger.contains(message)) {
      ledger.recordViolation(
          "member " + number + " received an ack for a message that was not sent");
      return;
    }
    unacked.remove((int) message);
    ledger.acked((int) message, System.nanoTime());
  }

  @Override
  public void onMessage(byte[] text, int roomFrom, int roomTo, long seq, long message) {
    for (int i = 0; i < cursors.length; i++) {
      if (rooms.get(i).matchesId(text, roomFrom, roomTo)) {
        acceptMessage(i, seq, message);
        return;
      }
    }
    ledger.recordViolation("member " + number + " received a message from a room it is not in");
  }

  private void acceptMessage(int index, long seq, long message) {
    SimulatedRoom room = rooms.get(index);
    SeqCursor.Place place = cursors[index].take(seq);
    if (place == SeqCursor.Place.AHEAD) {
      ledger.recordEvent("gaps closed by sync");
      sync(index);
      return;
    }
    if (!ledger.contains(message) || ledger.roomOf((int) message) != room.number()) {
      ledger.recordViolation(
          "room " + room.id() + " has a message at seq " + seq + " that was not sent to it");
      return;
    }
    if (!room.recordMessage(seq, (int) message)) {
      ledger.recordViolation("room " + room.id() + " has two messages at seq " + seq);
    }
    if (place == SeqCursor.Place.PAST) {
      ledger.recordEvent("messages delivered again");
      return;
    }
    ledger.recordDelivery((int) message, number, System.nanoTime());
  }

  private void sync(int index) {
    if (!syncing[index]) {
      syncing[index] = true;
      socket()
          .send(new ClientFrame.Sync(rooms.get(index).id(), cursors[index].position(), SYNC_LIMIT));
    }
  }

  @Override
  public void onFrame(ServerFrame frame) {
    switch (frame) {
      case ServerFrame.Welcome welcomed -> onWelcome(welcomed);
      case ServerFrame.SyncPage page -> onSyncPage(page);
      case ServerFrame.Refusal rejection -> onRejection(rejection);
      case ServerFrame.Ack ack -> onAck(ledger.ids().parse(ack.clientId()));
      case ServerFrame.Live live -> onLiveMessage(live.message());
      case ServerFrame.Reconnect reconnect ->
          loop.schedule(this::dropConnection, reconnect.afterMs(), TimeUnit.MILLISECONDS);
      case ServerFrame.Read read -> ledger.recordEvent("read markers heard");
      case ServerFrame.Typing typing -> ledger.recordEvent("typing heard");
      case ServerFrame.Presence presence -> ledger.recordEvent("presence heard");
      case ServerFrame.RoomChange change -> {}
      case ServerFrame.Pong pong -> {}
      case ServerFrame.Unknown unknown -> {}
    }
  }

  private void onLiveMessage(Message message) {
    int index = indexOf(message.roomId());
    if (index < 0) {
      ledger.recordViolation("member " + number + " received a message from a room it is not in");
    } else {
      acceptMessage(index, message.seq(), ledger.ids().parse(message.clientId()));
    }
  }

  private void onWelcome(ServerFrame.Welcome frame) {
    attempts = 0;
    online = true;
    welcomedNanos = System.nanoTime();
    for (ServerFrame.RoomPosition position : frame.rooms()) {
      int index = indexOf(position.roomId());
      if (index >= 0) {
        cursors[index].heardOf(position.lastSeq());
        if (cursors[index].isBehind()) {
          sync(index);
        }
      }
    }
    for (int message : unacked) {
      resend(message);
    }
    flush();
    welcome.complete(null);
  }

  private void onSyncPage(ServerFrame.SyncPage page) {
    int index = indexOf(page.roomId());
    long before = cursors[index].position();
    for (Message message : page.messages()) {
      acceptMessage(index, message.seq(), ledger.ids().parse(message.clientId()));
    }
    syncing[index] = false;
    boolean advanced = cursors[index].position() > before;
    syncAttempts[index] = advanced ? 0 : syncAttempts[index];
    // A live message that arrived out of order during the request may be newer than this page.
    if (page.hasMore() || cursors[index].isBehind()) {
      if (advanced) {
        sync(index);
      } else {
        scheduleSync(index, 0);
      }
    }
  }

  private void onRejection(ServerFrame.Refusal rejection) {
    ledger.recordRejection(rejection.word());
    String clientId = rejection.clientId();
    long message = clientId == null ? -1 : ledger.ids().parse(clientId);
    if (!ledger.contains(message)) {
      retryRejectedSync(rejection);
      return;
    }
    if (rejection.code() == ErrorCode.BUSY || rejection.code() == ErrorCode.RATE_LIMITED) {
      Long retryAfterMs = rejection.retryAfterMs();
      long wait = retryAfterMs == null ? RETRY_MS : retryAfterMs;
      long jittered = wait + ThreadLocalRandom.current().nextLong(1 + wait / 2);
      loop.schedule(
          () -> {
            resend((int) message);
            flush();
          },
          jittered,
          TimeUnit.MILLISECONDS);
    } else {
      unacked.remove((int) message);
      ledger.recordViolation(
          "message permanently rejected: " + rejection.word() + " " + rejection.message());
    }
  }

  /** Retries a temporarily rejected {@code sync}, because nothing else would close the gap. */
  private void retryRejectedSync(ServerFrame.Refusal rejection) {
    int index = rejection.roomId() == null ? -1 : indexOf(rejection.roomId());
    if (index >= 0 && syncing[index]) {
      Long retryAfterMs = rejection.retryAfterMs();
      scheduleSync(index, retryAfterMs == null ? 0 : retryAfterMs);
    }
  }

  /** Retries a {@code sync} with backoff. No other {@code sync} is sent for the room until then. */
  private void scheduleSync(int index, long minDelayMillis) {
    syncing[index] = true;
    MinimalWebSocket requestSocket = socket;
    Duration wait = SYNC_BACKOFF.wait(syncAttempts[index]++, ThreadLocalRandom.current());
    syncScheduler.schedule(
        loop,
        () -> {
          if (online && socket == requestSocket) {
            syncing[index] = false;
            sync(index);
          }
        },
        Math.max(minDelayMillis, wait.toMillis()));
  }

  private void resend(int message) {
    MinimalWebSocket open = socket;
    if (open == null || !online || !unacked.contains(message)) {
      return;
    }
    int room = ledger.roomOf(message);
    for (SimulatedRoom candidate : rooms) {
      if (candidate.number() == room) {
        open.write(candidate.template(), message);
      }
    }
  }

  @Override
  public void onClosed(String reason) {
    MinimalWebSocket lost = socket;
    online = false;
    socket = null;
    Arrays.fill(syncing, false);
    if (disconnecting) {
      welcome.completeExceptionally(new IllegalStateException("left"));
      return;
    }
    ledger.recordEvent(lost == null ? "failed attempts to connect" : "lost connections");
    if (!welcome.isDone()) {
      welcome.completeExceptionally(new IllegalStateException(reason));
      return;
    }
    attempts++;
    long wait = Math.min(5000, 100L << Math.min(attempts, 6));
    long jittered = ThreadLocalRandom.current().nextLong(wait / 2, wait + 1);
    loop.schedule(this::open, jittered, TimeUnit.MILLISECONDS);
  }

  private int indexOf(SimulatedRoom room) {
    return rooms.indexOf(room);
  }

  private int indexOf(String roomId) {
    for (int i = 0; i < rooms.size(); i++) {
      if (rooms.get(i).id().equals(roomId)) {
        return i;
      }
    }
    return -1;
  }
}
