package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.Keep;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.ProblemException;
import io.kodama.client.ws.Target;
import java.net.InetAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A live connection to Kodama that stays: it reconnects, takes up where it was, sends each message
 * until the server has it, and hands every message of every room to one {@link KodamaListener}, in
 * order and once.
 *
 * <p>Threads: each client has a virtual thread of its own, which reads, calls the listener, and
 * completes the stages that are returned here; a slow listener makes it read less. A second one
 * writes. Every method may be called on any thread, the listener's too, and blocks only where it
 * says so.
 */
public final class KodamaClient implements AutoCloseable {

  private static final Duration CLOSE_WAIT = Duration.ofSeconds(3);

  /** More than a page of 200 messages of 4,000 characters in their longest escape. */
  private static final int MAX_MESSAGE_BYTES = 16 * 1024 * 1024;

  private static final int MAX_WATCHED = 1_000;
  private static final int MAX_NAME = 64;

  /** In characters of an event's JSON; the server takes less. */
  private static final int MAX_DATA = 64 * 1024;

  private final Outbound outbound;
  private final ChangeQueue wanted;
  private final Timelines timelines;
  private final boolean hearsChanges;
  private final ConnectionLoop loop;
  private final Thread thread;
  private final TimeSource time;

  private KodamaClient(Settings settings, Builder parts) {
    this.outbound = new Outbound(parts.outbox, settings.bounds(), settings.random());
    this.wanted =
        new ChangeQueue(parts.changeStore, settings.bounds().maxPending(), settings.random());
    this.timelines = new Timelines(wanted, settings.random());
    this.hearsChanges = settings.changes();
    this.time = settings.time();
    Audience audience = new Audience(parts.listener);
    RoomFeeds feeds =
        new RoomFeeds(settings.start(), settings.bounds().maxAhead(), parts.cursors, outbound::ask);
    ChangeFeeds changeFeeds =
        new ChangeFeeds(
            settings.changes(),
            feeds.stored(),
            parts.cursors,
            room -> Math.min(parts.firstKept.applyAsLong(room), timelines.firstKept(room)),
            settings.random());
    RoomNews news =
        new RoomNews(feeds, changeFeeds, wanted, timelines, parts.cursors, outbound, audience);
    this.loop = new ConnectionLoop(settings, outbound, news, audience);
    this.thread = Thread.ofVirtual().name("kodama-client-" + settings.deviceId()).unstarted(loop);
  }

  /**
   * A client to be set up.
   *
   * @param server {@code http(s)://host:port}
   * @param deviceId names this installation, 1 to 64 of {@code A-Z a-z 0-9 . _ : -}; a newer
   *     connection of the same device replaces the older for good
   */
  public static Builder builder(URI server, TokenSupplier tokens, String deviceId) {
    return new Builder(server, tokens, deviceId);
  }

  /**
   * Sends a text. Repeated until the server has it, over any number of connections, always as the
   * same message; those of one room are stored in the order of these calls. Blocks for as long as
   * the outbox store needs to keep it.
   *
   * @return ends with the ack, after which the message can no longer be lost; or with {@link
   *     RefusedException}, {@link OutboxFullException}, the outbox store's own failure, or, when
   *     the client stops first, {@link ClosedException} or {@link UnauthenticatedException}: then
   *     the message stays in the store, for the next client that is opened on it
   */
  public CompletionStage<Ack> send(String roomId, String content) {
    return send(UUID.randomUUID(), roomId, content, "text");
  }

  /**
   * The same with a type, and with an id of the caller's own: repeating a call with the same id is
   * the same message.
   */
  public CompletionStage<Ack> send(
      UUID clientId, String roomId, String content, String messageType) {
    return send(NewPost.to(roomId, content).withClientId(clientId).withType(messageType));
  }

  /** The same with how the message stands to others: as an answer, in a thread, quietly. */
  public CompletionStage<Ack> send(NewPost post) {
    RefusedException refused = verdict(post);
    return refused == null ? outbound.send(post) : CompletableFuture.failedStage(refused);
  }

  /**
   * What the server could not refuse by its name: a frame that is too long ends the connection, and
   * would end the next one, and a lone surrogate would arrive as something else.
   */
  private @Nullable RefusedException verdict(String content) {
    if (content.codePointCount(0, content.length()) > loop.maxContent()) {
      return new RefusedException(
          ErrorCode.TOO_LARGE, "content is longer than " + loop.maxContent() + " characters");
    }
    if (content.codePoints().anyMatch(c -> c >= 0xD800 && c <= 0xDFFF)) {
      return new RefusedException(ErrorCode.BAD_REQUEST, "content holds a lone surrogate");
    }
    return null;
  }

  private @Nullable RefusedException verdict(NewPost post) {
    if (post.roomId().length() > MAX_NAME || post.messageType().length() > MAX_NAME) {
      return new RefusedException(ErrorCode.BAD_REQUEST, "no room or type has such a long name");
    }
    return verdict(post.content());
  }

  /**
   * Changes a message: at once in the {@linkplain #timeline timelines}, on the server as soon as
   * there is a connection, in the order of these calls for each message. Blocks for as long as the
   * change store needs to keep it.
   *
   * @return ends when the server has it; or with {@link ProblemException} when it was refused, and
   *     timelines show the message as it is; or as {@link #send} does
   */
  public CompletionStage<Void> change(Change change) {
    RefusedException refused = verdict(change.text());
    if (refused != null) {
      return CompletableFuture.failedStage(refused);
    }
    CompletionStage<Void> made = wanted.add(change);
    timelines.update(change.roomId(), List.of());
    return made;
  }

  /**
   * Follows a room for a screen, until it is closed or the client stops.
   *
   * @param listener is called after each change of what there is to see, on the thread that brought
   *     it; it must be quick
   * @throws IllegalStateException unless the client {@linkplain Builder#changes hears of changes}
   */
  public Timeline timeline(String roomId, Runnable listener) {
    if (!hearsChanges) {
      throw new IllegalStateException("a timeline needs a client that was built with changes()");
    }
    return timelines.open(roomId, listener);
  }

  /** Messages that were sent and not yet acked. */
  public int pending() {
    return outbound.pending();
  }

  /**
   * A page of a room's history: what comes after that {@code seq}. It goes to the caller only.
   *
   * @param limit 1 to 200
   * @return ends with the page, or with {@link DisconnectedException}, {@link
   *     RequestTimeoutException}, {@link RefusedException}, {@link TooManyRequestsException}, or
   *     what ended the client
   */
  public CompletionStage<ServerFrame.SyncPage> history(String roomId, long afterSeq, int limit) {
    if (afterSeq < 0 || limit < 1 || limit > Questions.MAX_PAGE) {
      throw new IllegalArgumentException(
          "need afterSeq >= 0 and limit 1 to 200, not " + afterSeq + " and " + limit);
    }
    return outbound.history(roomId, afterSeq, limit);
  }

  /** Moves the user's read marker forward; said again after a reconnect until the server has it. */
  public void read(String roomId, long seq) {
    outbound.signal(signals -> signals.mark(roomId, seq));
  }

  /** Says that the user types, or has stopped; not said when there is no connection. */
  public void typing(String roomId, boolean isTyping) {
    outbound.typing(roomId, isTyping);
  }

  /**
   * Whose presence to hear of, in place of the list before; said again after a reconnect.
   *
   * @param userIds at most 1,000
   */
  public void watchPresence(List<String> userIds) {
    if (userIds.size() > MAX_WATCHED) {
      throw new IllegalArgumentException("at most 1,000 users, not " + userIds.size());
    }
    List<String> copy = List.copyOf(userIds);
    outbound.signal(signals -> signals.watch(copy));
  }

  /**
   * Hears the live events of a room, over any number of connections, until the handle is closed:
   * first the values that are kept there, then what comes. After an absence it hears which values
   * are others now, or {@linkplain LiveEvent#isGone gone}.
   *
   * @throws IllegalStateException past 100 rooms
   */
  public Watch watch(String roomId, LiveEventListener listener) {
    checkName(roomId);
    Watch watch = new Watch(roomId, listener, ended -> outbound.watched(rooms -> rooms.end(ended)));
    if (outbound.watched(rooms -> rooms.begin(watch))) {
      outbound.ping(); // the answer wakes the thread that tells
    }
    return watch;
  }

  /** {@link #sendEvent(String, String, String, Keep)} of something that passes. */
  public boolean sendEvent(String roomId, String name, String data) {
    return sendEvent(roomId, name, data, null);
  }

  /**
   * Tells everybody who watches a room, this client too. At most once, and nobody says whether it
   * arrived: what must not be lost is a message.
   *
   * @param data JSON of at most 4 KiB; {@code null} takes a kept value away
   * @param keep null when it passes
   * @return false when there is no connection, or too much waits: it is gone then, but for a value
   *     that is kept {@link Keep#HERE}, whose newest state is sent with the next connection, and
   *     with each one after that
   * @throws IllegalArgumentException when the data are not JSON, or far too long
   */
  public boolean sendEvent(String roomId, String name, String data, @Nullable Keep keep) {
    checkName(roomId);
    checkName(name);
    ClientFrame.Event event = new ClientFrame.Event(roomId, name, data, keep);
    if (event.data().length() > MAX_DATA) {
      throw new IllegalArgumentException("data of " + event.data().length() + " characters");
    }
    return outbound.event(event);
  }

  /** What is too long would make a frame too large, which ends the connection. */
  private static void checkName(String name) {
    if (name.length() > MAX_NAME) {
      throw new IllegalArgumentException("no room or event has such a long name: " + name);
    }
  }

  public ConnectionState state() {
    return loop.state();
  }

  /** Ends with the welcome, now or when there is a connection; fails when the client stops. */
  public CompletionStage<ServerFrame.Welcome> online() {
    return loop.online().minimalCompletionStage();
  }

  /**
   * Says goodbye and stops; every stage that is open ends. Blocks until that is done, within some
   * seconds, unless called on the client's own thread. Idempotent.
   */
  @Override
  public void close() {
    loop.close();
    if (Thread.currentThread() != thread) {
      try {
        if (!thread.join(time.realTime(CLOSE_WAIT))) {
          loop.abort();
          thread.join(time.realTime(CLOSE_WAIT));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** The settings of a client; each has a default. Not thread-safe. */
  public static final class Builder {

    private final TokenSupplier tokens;
    private final String deviceId;
    private List<URI> servers;
    private KodamaListener listener = new KodamaListener() {};
    private OutboxStore outbox = OutboxStore.inMemory();
    private ChangeStore changeStore = ChangeStore.inMemory();
    private Cursors cursors = Cursors.inMemory();
    private boolean changes;
    private ToLongFunction<String> firstKept = room -> ChangeFeeds.NOTHING;
    private Start start = Start.LATEST;
    private Backoff backoff = Backoff.DEFAULT;
    private Settings.Bounds bounds = Settings.Bounds.DEFAULT;
    private Duration connectTimeout = Duration.ofSeconds(10);
    private Duration answerTimeout = Duration.ofSeconds(30);
    private RandomGenerator random = new SecureRandom();
    private TimeSource time = TimeSource.SYSTEM;
    private @Nullable InetAddress from;
    private @Nullable SSLContext tls;

    private Builder(URI server, TokenSupplier tokens, String deviceId) {
      if (!deviceId.matches("[A-Za-z0-9._:-]{1,64}")) {
        throw new IllegalArgumentException(
            "device id must be 1 to 64 of A-Z a-z 0-9 . _ : -, not " + deviceId);
      }
      this.servers = List.of(server);
      this.tokens = tokens;
      this.deviceId = deviceId;
    }

    /** Several servers instead of one: after a failure the next is tried. */
    public Builder servers(List<URI> all) {
      this.servers = List.copyOf(all);
      return this;
    }

    public Builder listener(KodamaListener newListener) {
      this.listener = newListener;
      return this;
    }

    /** Where messages wait until they are acked; in memory unless said otherwise. */
    public Builder outbox(OutboxStore store) {
      this.outbox = store;
      return this;
    }

    /** Where changes of messages wait until they are made; in memory unless said otherwise. */
    public Builder changeStore(ChangeStore store) {
      this.changeStore = store;
      return this;
    }

    /** Has the listener hear what becomes of messages, and allows timelines. */
    public Builder changes() {
      return changes(room -> 1);
    }

    /**
     * The same for an application that does not keep all messages: after an absence it hears only
     * what became of those that it has.
     *
     * @param firstKept the {@code seq} of the oldest message of a room that matters; {@link
     *     Long#MAX_VALUE} for none, which leaves the timelines. Asked on any thread; must be quick
     */
    public Builder changes(ToLongFunction<String> firstKept) {
      this.changes = true;
      this.firstKept = firstKept;
      return this;
    }

    /** Where it is kept how far the listener has come; in memory unless said otherwise. */
    public Builder cursors(Cursors store) {
      this.cursors = store;
      return this;
    }

    /** Where the listener begins in a room without a cursor; with the next message by default. */
    public Builder start(Start where) {
      this.start = where;
      return this;
    }

    /**
     * The waits between connections. One that stood as long as the cap begins anew; the default is
     * {@link Backoff#DEFAULT}.
     */
    public Builder backoff(Backoff newBackoff) {
      this.backoff = newBackoff;
      return this;
    }

    /** Most messages in the outbox, past which sending is refused; 1,000 by default. */
    public Builder maxPending(int messages) {
      this.bounds =
          new Settings.Bounds(
              messages, bounds.maxInFlight(), bounds.maxInFlightPerRoom(), bounds.maxAhead());
      return this;
    }

    /** Most messages on their way to be acked, in all rooms; 64 by default. */
    public Builder maxInFlight(int messages) {
      this.bounds =
          new Settings.Bounds(
              bounds.maxPending(), messages, bounds.maxInFlightPerRoom(), bounds.maxAhead());
      return this;
    }

    /**
     * The same in one room; 1 by default, and only then is the order of a room kept whatever
     * happens: with more, a message may be refused as busy and repeated after one that was already
     * on its way behind it.
     */
    public Builder maxInFlightPerRoom(int messages) {
      this.bounds =
          new Settings.Bounds(
              bounds.maxPending(), bounds.maxInFlight(), messages, bounds.maxAhead());
      return this;
    }

    /** Most live messages kept while what is before them is fetched; 1,024 by default. */
    public Builder maxAhead(int messages) {
      this.bounds =
          new Settings.Bounds(
              bounds.maxPending(), bounds.maxInFlight(), bounds.maxInFlightPerRoom(), messages);
      return this;
    }

    /** How long a socket may take to open, TLS and upgrade included; 10 s by default. */
    public Builder connectTimeout(Duration timeout) {
      this.connectTimeout = timeout;
      return this;
    }

    /**
     * How long the server may take over one answer before the connection is given up, and the
     * supplier over a token; 30 s by default.
     */
    public Builder answerTimeout(Duration timeout) {
      this.answerTimeout = timeout;
      return this;
    }

    /** The local address to connect from; the system's choice by default. */
    public Builder localAddress(InetAddress address) {
      this.from = address;
      return this;
    }

    /** Trust and keys for {@code https}; the system's by default. */
    public Builder tls(SSLContext context) {
      this.tls = context;
      return this;
    }

    /** For jitter and masks; thread-safe. A {@link SecureRandom} by default. */
    public Builder random(RandomGenerator newRandom) {
      this.random = newRandom;
      return this;
    }

    /** Replaces the time source, for tests. */
    Builder time(TimeSource source) {
      this.time = source;
      return this;
    }

    /**
     * Loads the stores, and begins to connect; does not wait for the connection. A client is
     * connected once: its stores are closed with it.
     */
    public KodamaClient connect() {
      List<Target> targets =
          servers.stream()
              .map(server -> new Target(server, from, tls, connectTimeout, MAX_MESSAGE_BYTES))
              .toList();
      Settings settings =
          new Settings(
              new Settings.Network(targets, answerTimeout),
              deviceId,
              changes,
              tokens,
              start,
              backoff,
              bounds,
              random,
              time);
      KodamaClient client = new KodamaClient(settings, this);
      client.thread.start();
      return client;
    }
  }
}
