package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Keep;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.StreamState;
import io.kodama.client.ws.Target;
import java.net.InetAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A self-healing WebSocket client for Kodama. It reconnects, resumes from its last position,
 * retries each message until it is acked, and delivers every message of every room to one {@link
 * KodamaListener}, once and in order.
 *
 * <p>Each client has a virtual thread that reads frames, calls the listener and completes the
 * returned stages, so a slow listener applies backpressure. A second thread writes. All methods may
 * be called from any thread, including the listener's, and block only where documented.
 */
public final class KodamaClient implements AutoCloseable {

  /** Exceeds a page of 200 messages of 4,000 characters with worst-case escaping. */
  private static final int MAX_MESSAGE_BYTES = 16 * 1024 * 1024;

  private final ClientSettings settings;
  private final ClientRuntime runtime;
  private final OutboundQueue outbound;

  private KodamaClient(ClientSettings settings, ClientRuntime runtime) {
    this.runtime = runtime;
    this.outbound = runtime.outbound();
    this.settings = settings;
  }

  /**
   * Returns a builder for a client.
   *
   * @param server {@code http(s)://host:port}
   * @param deviceId identifies this installation: 1 to 64 characters from {@code A-Z a-z 0-9 . _ :
   *     -}. A newer connection of the same device permanently replaces the older one.
   */
  public static Builder builder(URI server, TokenSupplier tokens, String deviceId) {
    return new Builder(server, tokens, deviceId);
  }

  /**
   * Sends a text message. The message is retried with the same ID, across reconnects, until it is
   * acked. Messages to one room are stored in call order. Blocks while the outbox store saves the
   * message.
   *
   * @return a stage that completes with the ack, after which the message is durable. It fails with
   *     {@link RefusedException}, {@link OutboxFullException} or the outbox store's exception. If
   *     the client stops first, it fails with {@link ClosedException} or {@link
   *     UnauthenticatedException}, and the message stays in the store for the next client.
   */
  public CompletionStage<Ack> send(String roomId, String content) {
    return send(UUID.randomUUID(), roomId, content, "text");
  }

  /**
   * Sends a message with a type and a caller-supplied ID. Calls with the same ID are idempotent.
   */
  public CompletionStage<Ack> send(
      UUID clientId, String roomId, String content, String messageType) {
    return send(NewPost.to(roomId, content).withClientId(clientId).withType(messageType));
  }

  /** Sends a message with options, such as a reply, a thread or no notification. */
  public CompletionStage<Ack> send(NewPost post) {
    RefusedException rejection = RequestValidator.validate(post, runtime.loop().maxContent());
    return rejection == null
        ? outbound.messages().send(post)
        : CompletableFuture.failedStage(rejection);
  }

  /**
   * Changes a message. The change appears immediately in the {@linkplain #timeline timelines} and
   * is sent when connected, in call order per message. Blocks while the change store saves it. If a
   * timeline shows the message, the change applies {@linkplain Change#ifMessageId only to it}.
   *
   * @return a stage that completes when the server has applied the change. It fails with {@link
   *     ProblemException} if the change is rejected, in which case timelines revert, or as
   *     described for {@link #send}.
   */
  public CompletionStage<Void> change(Change change) {
    RefusedException rejection = RequestValidator.validate(change, runtime.loop().maxContent());
    if (rejection != null) {
      return CompletableFuture.failedStage(rejection);
    }
    CompletionStage<Void> applied =
        runtime.changeQueue().add(runtime.timelines().bindToShown(change));
    runtime.timelines().update(change.roomId(), List.of());
    return applied;
  }

  /**
   * Opens a live view of a room, which stays current until it is closed or the client stops.
   *
   * @param listener called after each visible change, on the thread that caused it; must return
   *     quickly
   * @throws IllegalStateException unless the client was built with {@linkplain Builder#changes
   *     changes enabled}
   */
  public Timeline timeline(String roomId, Runnable listener) {
    if (!settings.changes()) {
      throw new IllegalStateException("A timeline requires a client that was built with changes()");
    }
    return runtime.timelines().open(roomId, listener);
  }

  /**
   * Follows the growing text of a streamed answer. See {@link StreamReader}.
   *
   * @throws IllegalStateException if more than 100 rooms would be watched
   */
  public StreamReader readStream(String roomId, long seq, Consumer<StreamState> listener) {
    return runtime.streams().open(this, roomId, seq, listener);
  }

  /** Returns the number of sent messages that are not yet acked. */
  public int pending() {
    return outbound.messages().pending();
  }

  /**
   * Fetches a page of a room's history after the given {@code seq}. The page is not passed to the
   * listener.
   *
   * @param limit 1 to 200
   * @return a stage that completes with the page, or fails with {@link DisconnectedException},
   *     {@link RequestTimeoutException}, {@link RefusedException}, {@link TooManyRequestsException}
   *     or the exception that stopped the client
   */
  public CompletionStage<ServerFrame.SyncPage> history(String roomId, long afterSeq, int limit) {
    RequestValidator.checkPage(afterSeq, limit);
    return outbound.history().request(roomId, afterSeq, limit);
  }

  /**
   * Moves the user's read marker forward. Resent after a reconnect until the server confirms it.
   */
  public void read(String roomId, long seq) {
    outbound.updateSignals(signals -> signals.markRead(roomId, seq));
  }

  /** Sends a typing indicator. Dropped while disconnected. */
  public void typing(String roomId, boolean isTyping) {
    outbound.typing(roomId, isTyping);
  }

  /**
   * Subscribes to the presence of these users, replacing the previous list. Restored after a
   * reconnect.
   *
   * @param userIds at most 1,000
   */
  public void watchPresence(List<String> userIds) {
    RequestValidator.checkPresence(userIds);
    List<String> copy = List.copyOf(userIds);
    outbound.updateSignals(signals -> signals.watchPresence(copy));
  }

  /**
   * Sets the rooms that the application shows, replacing the previous list. The listener receives
   * other users' read markers and typing indicators only for these rooms. Restored after a
   * reconnect.
   *
   * <p>Missed read markers are not replayed. Fetch the room's members after this call.
   *
   * @param roomIds at most 10
   * @throws IllegalStateException unless the client was built with {@link Builder#focus}
   */
  public void focus(List<String> roomIds) {
    if (!settings.features().contains(RoomFocus.FEATURE)) {
      throw new IllegalStateException("Focus requires a client that was built with focus()");
    }
    List<String> copy = List.copyOf(roomIds);
    RequestValidator.checkFocus(copy);
    outbound.updateFocus(focus -> focus.set(copy));
  }

  /**
   * Subscribes to a room's live events, across reconnects, until the handle is closed. The listener
   * first receives the retained values, then new events. After a reconnect, it receives the values
   * that changed or were {@linkplain LiveEvent#isGone removed}.
   *
   * @throws IllegalStateException if more than 100 rooms would be watched
   */
  public Watch watch(String roomId, LiveEventListener listener) {
    RequestValidator.checkName(roomId);
    Watch watch =
        new Watch(
            roomId,
            listener,
            ended -> outbound.withSubscriptions(rooms -> rooms.unsubscribe(ended)));
    if (outbound.withSubscriptions(rooms -> rooms.subscribe(watch))) {
      outbound.ping(); // the pong wakes the client thread, which calls the listener
    }
    return watch;
  }

  /**
   * Sends a live event that is not retained. See {@link #sendEvent(String, String, String, Keep)}.
   */
  public boolean sendEvent(String roomId, String name, String data) {
    return sendEvent(roomId, name, data, null);
  }

  /**
   * Sends a live event to all watchers of a room, including this client. Delivery is at most once
   * and unacknowledged; use a message for data that must not be lost.
   *
   * @param data JSON of at most 4 KiB; the JSON value {@code null} removes a retained value
   * @param keep how long the server retains the value, or null not to retain it
   * @return false if the event was dropped because the client is disconnected or the queue is full.
   *     The latest state of a {@link Keep#HERE} value is still sent on every later connection.
   * @throws IllegalArgumentException if the data is not JSON or is far too long
   */
  public boolean sendEvent(String roomId, String name, String data, @Nullable Keep keep) {
    ClientFrame.Event event = new ClientFrame.Event(roomId, name, data, keep);
    RequestValidator.checkEvent(event);
    return outbound.sendEvent(event);
  }

  /**
   * Returns the calls in progress and their signalling.
   *
   * @throws IllegalStateException unless the client was built with {@link Builder#calls}
   */
  public Calls calls() {
    if (!settings.features().contains(Calls.FEATURE)) {
      throw new IllegalStateException("Calls require a client that was built with calls()");
    }
    return outbound.calls();
  }

  public ConnectionState state() {
    return runtime.loop().state();
  }

  /**
   * Returns a stage that completes with the welcome once connected, or fails if the client stops.
   */
  public CompletionStage<ServerFrame.Welcome> online() {
    return runtime.loop().online().minimalCompletionStage();
  }

  /**
   * Closes the connection, stops the client and completes all pending stages. Blocks for up to a
   * few seconds, unless called on the client thread. Idempotent.
   */
  @Override
  public void close() {
    runtime.close();
  }

  /** Configures a client. Every setting has a default. Not thread-safe. */
  public static final class Builder {

    private final TokenSupplier tokens;
    private final String deviceId;
    private List<URI> servers;
    private KodamaListener listener = new KodamaListener() {};
    private OutboxStore outbox = OutboxStore.inMemory();
    private ChangeStore changeStore = ChangeStore.inMemory();
    private Cursors cursors = Cursors.inMemory();
    private boolean changes;
    private final Set<String> features = new TreeSet<>();
    private ToLongFunction<String> firstKept = room -> ChangeTracker.NONE_RETAINED;
    private Start start = Start.LATEST;
    private Backoff backoff = Backoff.DEFAULT;
    private ClientSettings.Limits limits = ClientSettings.Limits.DEFAULT;
    private Duration connectTimeout = Duration.ofSeconds(10);
    private Duration answerTimeout = Duration.ofSeconds(30);
    private RandomGenerator random = new SecureRandom();
    private TimeSource time = TimeSource.SYSTEM;
    private @Nullable InetAddress from;
    private @Nullable SSLContext tls;

    private Builder(URI server, TokenSupplier tokens, String deviceId) {
      if (!deviceId.matches("[A-Za-z0-9._:-]{1,64}")) {
        throw new IllegalArgumentException(
            "The device ID must be 1 to 64 characters from A-Z a-z 0-9 . _ : -, but got "
                + deviceId);
      }
      this.servers = List.of(server);
      this.tokens = tokens;
      this.deviceId = deviceId;
    }

    /** Sets several servers. After a failure, the client tries the next one. */
    public Builder servers(List<URI> all) {
      this.servers = List.copyOf(all);
      return this;
    }

    public Builder listener(KodamaListener newListener) {
      this.listener = newListener;
      return this;
    }

    /** Sets the store for unacked messages. The default is in memory. */
    public Builder outbox(OutboxStore store) {
      this.outbox = store;
      return this;
    }

    /** Sets the store for pending message changes. The default is in memory. */
    public Builder changeStore(ChangeStore store) {
      this.changeStore = store;
      return this;
    }

    /** Enables delivery of message changes to the listener, and timelines. */
    public Builder changes() {
      return changes(room -> 1);
    }

    /**
     * Enables message changes for an application that retains only some messages. After a
     * reconnect, only changes to the retained messages are fetched.
     *
     * @param firstKept returns the {@code seq} of a room's oldest retained message, or {@link
     *     Long#MAX_VALUE} if only timelines need changes. Called from any thread; must return
     *     quickly.
     */
    public Builder changes(ToLongFunction<String> firstKept) {
      this.changes = true;
      this.firstKept = firstKept;
      return this;
    }

    /**
     * Limits other users' read markers and typing indicators to the rooms passed to {@link
     * KodamaClient#focus}, initially none. By default, the listener receives them for all rooms.
     */
    public Builder focus() {
      features.add(RoomFocus.FEATURE);
      return this;
    }

    /**
     * Enables {@link #focus} and {@link KodamaListener#onHead}. The server then sends only the
     * highest read markers of large rooms, and delays changes such as reactions in rooms outside
     * the focus.
     */
    public Builder head() {
      features.add("head");
      return focus();
    }

    /** Enables {@link KodamaListener#onSidebar}. */
    public Builder sidebar() {
      features.add("sidebar");
      return this;
    }

    /** Enables {@link KodamaListener#onEphemeral}. */
    public Builder ephemeral() {
      features.add("ephemeral");
      return this;
    }

    /** Enables {@link KodamaClient#calls} and {@link KodamaListener#onCall}. */
    public Builder calls() {
      features.add(Calls.FEATURE);
      return this;
    }

    /** Sets the store for the listener's position in each room. The default is in memory. */
    public Builder cursors(Cursors store) {
      this.cursors = store;
      return this;
    }

    /**
     * Sets where the listener starts in a room without a cursor. The default is the next message.
     */
    public Builder start(Start where) {
      this.start = where;
      return this;
    }

    /**
     * Sets the reconnect backoff, which resets after a connection lasts as long as its cap. The
     * default is {@link Backoff#DEFAULT}.
     */
    public Builder backoff(Backoff newBackoff) {
      this.backoff = newBackoff;
      return this;
    }

    /** Sets the outbox capacity, beyond which sends are rejected. The default is 1,000. */
    public Builder maxPending(int messages) {
      this.limits =
          new ClientSettings.Limits(
              messages, limits.maxInFlight(), limits.maxInFlightPerRoom(), limits.maxAhead());
      return this;
    }

    /**
     * Sets the maximum number of unacked messages in flight, across all rooms. The default is 64.
     */
    public Builder maxInFlight(int messages) {
      this.limits =
          new ClientSettings.Limits(
              limits.maxPending(), messages, limits.maxInFlightPerRoom(), limits.maxAhead());
      return this;
    }

    /**
     * Sets the maximum number of unacked messages in flight per room. Only the default of 1
     * guarantees order: with more, a message rejected as busy may be retried after a later one.
     */
    public Builder maxInFlightPerRoom(int messages) {
      this.limits =
          new ClientSettings.Limits(
              limits.maxPending(), limits.maxInFlight(), messages, limits.maxAhead());
      return this;
    }

    /**
     * Sets the maximum number of live messages buffered while a gap is fetched. The default is
     * 1,024.
     */
    public Builder maxAhead(int messages) {
      this.limits =
          new ClientSettings.Limits(
              limits.maxPending(), limits.maxInFlight(), limits.maxInFlightPerRoom(), messages);
      return this;
    }

    /** Sets the connect timeout, including TLS and the WebSocket upgrade. The default is 10 s. */
    public Builder connectTimeout(Duration timeout) {
      this.connectTimeout = timeout;
      return this;
    }

    /**
     * Sets how long to wait for a server response before reconnecting, and for the token supplier.
     * The default is 30 s.
     */
    public Builder answerTimeout(Duration timeout) {
      this.answerTimeout = timeout;
      return this;
    }

    /** Sets the local address to connect from. By default, the system chooses. */
    public Builder localAddress(InetAddress address) {
      this.from = address;
      return this;
    }

    /** Sets the TLS context for {@code https}. The default is the system's. */
    public Builder tls(SSLContext context) {
      this.tls = context;
      return this;
    }

    /**
     * Sets the thread-safe generator for jitter and WebSocket masks. The default is a {@link
     * SecureRandom}.
     */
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
     * Loads the stores and starts connecting, without waiting for the connection. Call only once,
     * because the stores are closed with the client.
     */
    public KodamaClient connect() {
      List<Target> targets =
          servers.stream()
              .map(server -> new Target(server, from, tls, connectTimeout, MAX_MESSAGE_BYTES))
              .toList();
      ClientSettings settings =
          new ClientSettings(
              new ClientSettings.Network(targets, answerTimeout),
              deviceId,
              changes,
              List.copyOf(features),
              tokens,
              start,
              backoff,
              limits,
              random,
              time);
      ClientRuntime runtime =
          new ClientRuntime(settings, listener, outbox, changeStore, cursors, firstKept);
      runtime.start();
      return new KodamaClient(settings, runtime);
    }
  }
}
