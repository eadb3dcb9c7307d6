package io.kodama.bench.load;

import io.kodama.bench.wire.FrameListener;
import io.kodama.bench.wire.LeanSocket;
import io.kodama.bench.wire.Sockets;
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
public final class Member implements FrameListener {

  private static final String DEVICE = "bench";
  private static final int SYNC_LIMIT = 200;
  private static final long RETRY_MS = 50;

  /** Backoff for a {@code sync} that is rejected or does not yet return an announced message. */
  private static final Backoff SYNC_AGAIN =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  /** Runs a delayed retry of a {@code sync} on the member's event loop. Tests replace it. */
  interface SyncScheduler {
    void schedule(EventLoop loop, Runnable retry, long delayMillis);
  }

  private final int number;
  private final String userId;
  private final String token;
  private final Ledger ledger;
  private final Sockets sockets;
  private final EventLoop loop;
  private final SyncScheduler syncScheduler;
  private final List<Room> rooms;
  private final SeqCursor[] cursors;
  private final boolean[] syncing;
  private final int[] fruitless;
  private final Set<Integer> unacked = new HashSet<>();
  private final @Nullable String from;
  private List<URI> gateways = List.of();
  private int attempts;
  private volatile @Nullable LeanSocket socket;
  private volatile boolean online;
  private volatile boolean leaving;
  private volatile long welcomedNanos;
  private final CompletableFuture<Void> welcome = new CompletableFuture<>();

  Member(
      int number,
      String userId,
      String token,
      Ledger ledger,
      Sockets sockets,
      List<Room> rooms,
      @Nullable String from) {
    this(
        number,
        userId,
        token,
        ledger,
        sockets,
        rooms,
        from,
        (loop, retry, delayMillis) -> loop.schedule(retry, delayMillis, TimeUnit.MILLISECONDS));
  }

  Member(
      int number,
      String userId,
      String token,
      Ledger ledger,
      Sockets sockets,
      List<Room> rooms,
      @Nullable String from,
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
    this.fruitless = new int[rooms.size()];
    this.from = from;
    this.syncScheduler = syncScheduler;
  }

  public String token() {
    return token;
  }

  public String userId() {
    return userId;
  }

  public List<Room> rooms() {
    return rooms;
  }

  /** Returns whether the current connection has received {@code welcome}. Thread-safe. */
  public boolean online() {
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
  long position(Room room) {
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
  public void leave() {
    leaving = true;
    LeanSocket open = socket;
    if (open != null) {
      open.close();
    }
  }

  /** Drops the connection to simulate a network outage. The user then reconnects. Thread-safe. */
  public void drop() {
    LeanSocket open = socket;
    if (open != null) {
      open.close();
    }
  }

  private void open() {
    sockets.connect(loop, gateways.get((number + attempts) % gateways.size()), from, this);
  }

  /** Returns this user's event loop, which stays the same across reconnects. Thread-safe. */
  EventLoop loop() {
    return loop;
  }

  private LeanSocket socket() {
    LeanSocket open = socket;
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
  void send(Room room, long dueNanos) {
    int message = ledger.enter(dueNanos, number, room);
    unacked.add(message);
    LeanSocket open = socket;
    if (open != null && online) {
      open.write(room.template(), message);
    }
  }

  void flush() {
    LeanSocket open = socket;
    if (open != null) {
      open.flush();
    }
  }

  /** Sends any other frame. Does nothing while disconnected. */
  public void say(ClientFrame frame) {
    LeanSocket open = socket;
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
          LeanSocket open = socket;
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
  public void upgraded(LeanSocket open) {
    socket = open;
    open.send(new ClientFrame.Hello(token, DEVICE, true));
  }

  @Override
  public void acked(long message) {
    if (!ledger.knows(message)) {
      ledger.violation("member " + number + " heard an ack of nothing that was sent");
      return;
    }
    unacked.remove((int) message);
    ledger.acked((int) message, System.nanoTime());
  }

  @Override
  public void delivered(byte[] text, int roomFrom, int roomTo, long seq, long message) {
    for (int i = 0; i < cursors.length; i++) {
      if (rooms.get(i).isNamed(text, roomFrom, roomTo)) {
        take(i, seq, message);
        return;
      }
    }
    ledger.violation("member " + number + " heard a message of a room it is not in");
  }

  private void take(int index, long seq, long message) {
    Room room = rooms.get(index);
    SeqCursor.Place place = cursors[index].take(seq);
    if (place == SeqCursor.Place.AHEAD) {
      ledger.happened("gaps closed by sync");
      sync(index);
      return;
    }
    if (!ledger.knows(message) || ledger.roomOf((int) message) != room.number()) {
      ledger.violation("room " + room.id() + " holds at " + seq + " what was not sent to it");
      return;
    }
    if (!room.place(seq, (int) message)) {
      ledger.violation("room " + room.id() + " has two messages at " + seq);
    }
    if (place == SeqCursor.Place.PAST) {
      ledger.happened("messages delivered again");
      return;
    }
    ledger.delivered((int) message, number, System.nanoTime());
  }

  private void sync(int index) {
    if (!syncing[index]) {
      syncing[index] = true;
      socket()
          .send(new ClientFrame.Sync(rooms.get(index).id(), cursors[index].position(), SYNC_LIMIT));
    }
  }

  @Override
  public void heard(ServerFrame frame) {
    switch (frame) {
      case ServerFrame.Welcome welcomed -> welcomed(welcomed);
      case ServerFrame.SyncPage page -> page(page);
      case ServerFrame.Refusal refusal -> refused(refusal);
      case ServerFrame.Ack ack -> acked(ledger.ids().number(ack.clientId()));
      case ServerFrame.Live live -> live(live.message());
      case ServerFrame.Reconnect reconnect ->
          loop.schedule(this::drop, reconnect.afterMs(), TimeUnit.MILLISECONDS);
      case ServerFrame.Read read -> ledger.happened("read markers heard");
      case ServerFrame.Typing typing -> ledger.happened("typing heard");
      case ServerFrame.Presence presence -> ledger.happened("presence heard");
      case ServerFrame.RoomChange change -> {}
      case ServerFrame.Pong pong -> {}
      case ServerFrame.Unknown unknown -> {}
    }
  }

  private void live(Message message) {
    int index = indexOf(message.roomId());
    if (index < 0) {
      ledger.violation("member " + number + " heard a message of a room it is not in");
    } else {
      take(index, message.seq(), ledger.ids().number(message.clientId()));
    }
  }

  private void welcomed(ServerFrame.Welcome frame) {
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
      repeat(message);
    }
    flush();
    welcome.complete(null);
  }

  private void page(ServerFrame.SyncPage page) {
    int index = indexOf(page.roomId());
    long before = cursors[index].position();
    for (Message message : page.messages()) {
      take(index, message.seq(), ledger.ids().number(message.clientId()));
    }
    syncing[index] = false;
    boolean moved = cursors[index].position() > before;
    fruitless[index] = moved ? 0 : fruitless[index];
    // A live message that arrived out of order during the request may be newer than this page.
    if (page.hasMore() || cursors[index].isBehind()) {
      if (moved) {
        sync(index);
      } else {
        syncLater(index, 0);
      }
    }
  }

  private void refused(ServerFrame.Refusal refusal) {
    ledger.refused(refusal.word());
    String clientId = refusal.clientId();
    long message = clientId == null ? -1 : ledger.ids().number(clientId);
    if (!ledger.knows(message)) {
      syncAgain(refusal);
      return;
    }
    if (refusal.code() == ErrorCode.BUSY || refusal.code() == ErrorCode.RATE_LIMITED) {
      Long asked = refusal.retryAfterMs();
      long wait = asked == null ? RETRY_MS : asked;
      long jittered = wait + ThreadLocalRandom.current().nextLong(1 + wait / 2);
      loop.schedule(
          () -> {
            repeat((int) message);
            flush();
          },
          jittered,
          TimeUnit.MILLISECONDS);
    } else {
      unacked.remove((int) message);
      ledger.violation("message refused for good: " + refusal.word() + " " + refusal.message());
    }
  }

  /** Retries a temporarily rejected {@code sync}, because nothing else would close the gap. */
  private void syncAgain(ServerFrame.Refusal refusal) {
    int index = refusal.roomId() == null ? -1 : indexOf(refusal.roomId());
    if (index >= 0 && syncing[index]) {
      Long asked = refusal.retryAfterMs();
      syncLater(index, asked == null ? 0 : asked);
    }
  }

  /** Retries a {@code sync} with backoff. No other {@code sync} is sent for the room until then. */
  private void syncLater(int index, long atLeastMillis) {
    syncing[index] = true;
    LeanSocket asking = socket;
    Duration wait = SYNC_AGAIN.wait(fruitless[index]++, ThreadLocalRandom.current());
    syncScheduler.schedule(
        loop,
        () -> {
          if (online && socket == asking) {
            syncing[index] = false;
            sync(index);
          }
        },
        Math.max(atLeastMillis, wait.toMillis()));
  }

  private void repeat(int message) {
    LeanSocket open = socket;
    if (open == null || !online || !unacked.contains(message)) {
      return;
    }
    int room = ledger.roomOf(message);
    for (Room candidate : rooms) {
      if (candidate.number() == room) {
        open.write(candidate.template(), message);
      }
    }
  }

  @Override
  public void closed(String why) {
    LeanSocket lost = socket;
    online = false;
    socket = null;
    Arrays.fill(syncing, false);
    if (leaving) {
      welcome.completeExceptionally(new IllegalStateException("left"));
      return;
    }
    ledger.happened(lost == null ? "failed attempts to connect" : "lost connections");
    if (!welcome.isDone()) {
      welcome.completeExceptionally(new IllegalStateException(why));
      return;
    }
    attempts++;
    long wait = Math.min(5000, 100L << Math.min(attempts, 6));
    long jittered = ThreadLocalRandom.current().nextLong(wait / 2, wait + 1);
    loop.schedule(this::open, jittered, TimeUnit.MILLISECONDS);
  }

  private int indexOf(Room room) {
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
