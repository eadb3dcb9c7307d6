package io.kodama.core.gateway;

import io.kodama.core.delivery.StateChange;
import io.kodama.core.gateway.ConnectionState.AwaitingHello;
import io.kodama.core.gateway.ConnectionState.Closing;
import io.kodama.core.gateway.ConnectionState.Identity;
import io.kodama.core.gateway.ConnectionState.Joining;
import io.kodama.core.gateway.ConnectionState.Open;
import io.kodama.core.gateway.live.LiveSession;
import io.kodama.core.gateway.live.Outlet;
import io.kodama.core.gateway.socket.SocketWriter;
import io.kodama.core.gateway.socket.WebSocketFrames;
import io.kodama.core.gateway.socket.WriteQueue;
import io.kodama.core.intake.Line;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ClientFrameParser;
import io.kodama.core.protocol.CloseCode;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.Feature;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.protocol.ServerFrames.Subject;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One WebSocket: a state machine ({@link ConnectionState}), the rooms it sits in, its write queue,
 * and the only place that closes it. Everything here runs on its event loop; what other threads
 * have for it they hand over with {@link LoopShard#execute}.
 */
public final class Connection extends SimpleChannelInboundHandler<WebSocketFrame>
    implements Outlet {

  private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

  /** How long a client may take to read that it is closed, and to close its side. */
  private static final Duration CLOSING = Duration.ofSeconds(5);

  /** The same for one that was too slow: the close frame stands behind what it has not read yet. */
  private static final Duration CLOSING_SLOWLY = Duration.ofSeconds(30);

  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

  /** How far it has been sent elsewhere. */
  private enum Leave {
    NO,
    ASKED,
    /** It is closed as soon as everything it sent has its answer, and may send no more. */
    WHEN_ANSWERED
  }

  private final long id;
  private final Channel channel;
  private final SocketWriter writer;
  private final LoopShard shard;
  private final Handlers handlers;
  private final WriteQueue writeQueue;
  private final Allowance allowance;
  private final Seats seats;
  private final Silence silence;
  private final Backpressure backpressure;
  private final Line sending;

  private ConnectionState state;
  private int index;
  private boolean unflushed;

  /** Whether the socket has something that was not in the queue, and is not flushed. */
  private boolean wrote;

  private boolean hearsChanges;
  private boolean hearsPeople;

  /** Set by the first {@code hello}. */
  private volatile List<Feature> features = List.of();

  private Leave leave = Leave.NO;

  /** Messages that were sent and have no answer yet. */
  private int unanswered;

  private @Nullable HistoryQueue history;
  private @Nullable Watch watch;
  private @Nullable LiveSession live;

  Connection(long id, Channel channel, LoopShard shard, Handlers handlers) {
    this.id = id;
    this.channel = channel;
    this.writer = new SocketWriter(channel);
    this.shard = shard;
    this.handlers = handlers;
    this.writeQueue = new WriteQueue(handlers.config().outboxBytes());
    this.allowance = new Allowance(handlers.config());
    this.seats = new Seats(this, shard, handlers.feeds());
    this.silence = new Silence(handlers.config().heartbeat(), shard.tickPeriod(), id);
    this.backpressure = new Backpressure(channel);
    this.sending = new Line(shard::execute);
    this.state = new AwaitingHello(System.nanoTime() + handlers.config().helloTimeout().toNanos());
  }

  long id() {
    return id;
  }

  LoopShard shard() {
    return shard;
  }

  int index() {
    return index;
  }

  void setIndex(int newIndex) {
    index = newIndex;
  }

  int outboxBytes() {
    return writeQueue.bytes();
  }

  /** Who is at the other end; null before the welcome and after the end. */
  @Nullable Identity identity() {
    return state instanceof Open open ? open.identity() : null;
  }

  boolean isUser(@Nullable UserId user) {
    return user != null && state instanceof Open open && open.identity().userId().equals(user);
  }

  // --- what comes in

  @Override
  protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
    silence.broken();
    if (state instanceof Closing) {
      return;
    }
    switch (frame) {
      case TextWebSocketFrame text ->
          handle(ClientFrameParser.parse(ByteBufUtil.getBytes(text.content())));
      case BinaryWebSocketFrame _ -> close(CloseCode.NOT_TEXT);
      case PingWebSocketFrame ping -> pong(ping.content());
      case CloseWebSocketFrame _ -> close(CloseCode.NORMAL);
      default -> {} // a pong: hearing it was all
    }
  }

  /** A pong may be left out when an earlier one still waits (RFC 6455, 5.5.3). */
  private void pong(ByteBuf payload) {
    if (writer.isWritable()) {
      writer.writeAndFlush(WebSocketFrames.pong(channel.alloc(), payload));
    }
  }

  private void handle(ClientFrame frame) {
    switch (state) {
      case AwaitingHello _ -> {
        if (frame instanceof ClientFrame.Hello hello) {
          join(hello);
        } else {
          String reason =
              frame instanceof ClientFrame.Malformed malformed
                  ? malformed.reason()
                  : "the first frame must be hello";
          refuse(frame, ErrorCode.BAD_REQUEST, reason, null);
          close(CloseCode.NOT_AUTHENTICATED);
        }
      }
      case Joining joining -> {
        joining.early().add(() -> handle(frame));
        if (joining.early().size() == Joining.MAX_EARLY) {
          channel.config().setAutoRead(false);
        }
      }
      case Open(Identity identity) -> handle(frame, identity);
      case Closing _ -> {}
    }
  }

  private void handle(ClientFrame frame, Identity identity) {
    Duration wait = allowance.take(frame, System.nanoTime());
    if (wait != null) {
      refuse(frame, ErrorCode.RATE_LIMITED, "too many frames", wait);
      return;
    }
    switch (frame) {
      case ClientFrame.Send _ when leave == Leave.WHEN_ANSWERED ->
          refuse(frame, ErrorCode.BUSY, "the server is restarting", Duration.ofMillis(1));
      case ClientFrame.Send _ when !handlers.joiner().mayWrite(identity) ->
          refuse(frame, ErrorCode.BAD_REQUEST, "this bot may only read", null);
      case ClientFrame.Send send -> handlers.sender().send(this, identity, send);
      case ClientFrame.Question question -> historyQueue().add(question);
      case ClientFrame.Read read -> handlers.signals().read(this, identity, read);
      case ClientFrame.Delivered delivered ->
          handlers.signals().delivered(this, identity, delivered);
      case ClientFrame.Typing typing -> handlers.signals().typing(this, identity, typing);
      case ClientFrame.WatchPresence watched -> watch(watched);
      case ClientFrame.Watch watched -> live().watch(watched);
      case ClientFrame.Event _ when !handlers.joiner().mayWrite(identity) ->
          refuse(frame, ErrorCode.NOT_ALLOWED, "this bot may only read", null);
      case ClientFrame.Event event -> live().publish(event);
      case ClientFrame.Ping _ -> send(ServerFrames.pong(handlers.clock().instant()));
      case ClientFrame.Hello hello -> handlers.joiner().renew(this, identity, hello);
      case ClientFrame.Malformed malformed ->
          refuse(frame, ErrorCode.BAD_REQUEST, malformed.reason(), null);
    }
  }

  private HistoryQueue historyQueue() {
    HistoryQueue queue = history;
    if (queue == null) {
      queue = new HistoryQueue(this, handlers.history());
      history = queue;
    }
    return queue;
  }

  private LiveSession live() {
    LiveSession session = live;
    if (session == null) {
      session = handlers.live().begin(this, shard::flushedNanos);
      live = session;
    }
    return session;
  }

  private void watch(ClientFrame.WatchPresence frame) {
    int most = handlers.config().maxWatched();
    if (frame.userIds().size() > most) {
      refuse(frame, ErrorCode.BAD_REQUEST, "at most " + most + " users can be watched", null);
      return;
    }
    Watch previous = watch;
    watch = handlers.watches().replace(this, previous, frame.userIds());
  }

  // What live events need of it; only while it is open.

  @Override
  public Channel channel() {
    return channel;
  }

  @Override
  public SocketWriter writer() {
    return writer;
  }

  @Override
  public boolean isFree() {
    return writeQueue.isEmpty() && state instanceof Open;
  }

  @Override
  public String sessionId() {
    return open().session().id();
  }

  @Override
  public UserId userId() {
    return open().userId();
  }

  private Identity open() {
    if (state instanceof Open(Identity identity)) {
      return identity;
    }
    throw new IllegalStateException("the connection is not open");
  }

  @Override
  public boolean isMember(RoomId room) {
    return seats.has(room);
  }

  @Override
  public void refuse(
      ClientFrame.Live frame,
      String room,
      ErrorCode code,
      String message,
      @Nullable Duration retryAfter) {
    String name = frame instanceof ClientFrame.Event event ? event.name() : null;
    error(code, message, new Subject(null, room.isEmpty() ? null : room, name), retryAfter);
  }

  /** The user is not in this room any more; false when it was not. */
  boolean leave(RoomId room) {
    if (live != null) {
      live.removedFrom(room);
    }
    return seats.leave(room);
  }

  /** Answers a frame with an error, which says what the frame was about. */
  void refuse(ClientFrame frame, ErrorCode code, String message, @Nullable Duration retryAfter) {
    error(code, message, Refusals.subject(frame), retryAfter);
  }

  void error(ErrorCode code, String message, Subject subject, @Nullable Duration retryAfter) {
    handlers.metrics().refused(Refusals.metric(code));
    send(ServerFrames.error(code, message, subject, retryAfter));
  }

  // --- joining, and the rooms

  private void join(ClientFrame.Hello hello) {
    if (hello.batch()) {
      writeQueue.mergeFrames();
    }
    hearsChanges = hello.changes();
    hearsPeople = hello.people();
    features = hello.features();
    state = new Joining(System.nanoTime() + JOIN_TIMEOUT.toNanos());
    handlers.joiner().join(this, hello);
  }

  /**
   * Takes a change of the user's rooms: applied at once, or right after the welcome.
   *
   * @return false when it never will be, because the connection ends
   */
  boolean change(Runnable change) {
    return switch (state) {
      case Open _ -> {
        change.run();
        yield true;
      }
      case Joining joining -> {
        if (joining.changes().size() == Joining.MAX_CHANGES) {
          close(CloseCode.TRY_AGAIN_LATER);
          yield false;
        }
        joining.changes().add(change);
        yield true;
      }
      case AwaitingHello _, Closing _ -> false;
    };
  }

  /**
   * Becomes open: takes the seats, welcomes, then applies what changed meanwhile.
   *
   * @return false when the connection ended meanwhile; the caller gives back what it held
   */
  boolean open(Joined joined) {
    if (!(state instanceof Joining joining)) {
      return false;
    }
    channel.config().setAutoRead(true);
    state = new Open(joined.identity());
    joined.rooms().forEach(room -> seats.take(room.feed(), room.stored()));
    send(ServerFrames.welcome(handlers.joiner().welcome(joined, seats::told, features)));
    joining.changes().forEach(Runnable::run);
    joining.early().forEach(Runnable::run);
    return true;
  }

  void renew(Identity identity) {
    if (state instanceof Open) {
      state = new Open(identity);
    }
  }

  /** Counts a message; null when it may be sent now, otherwise how long until it may. */
  @Nullable Duration waitBeforeNextMessage() {
    return allowance.takeMessage(System.nanoTime());
  }

  /** The client's messages that are on their way to the log. */
  Line sending() {
    return sending;
  }

  /** Whether the client asked to hear of changes of messages. */
  boolean hearsChanges() {
    return hearsChanges;
  }

  /** Returns the accepted features. Any thread. */
  List<Feature> features() {
    return features;
  }

  boolean isIn(RoomId room) {
    return seats.has(room);
  }

  /** The rooms that it sits in; from {@link #open} to the end. */
  Seats seats() {
    return seats;
  }

  // --- what goes out

  /** Sends a frame about people to a client that asked for such. */
  void tellOfPeople(byte[] frame) {
    if (hearsPeople && state instanceof Open) {
      send(frame);
    }
  }

  /**
   * Sends a {@code state} frame if the client requested them. Any thread. Before the welcome it is
   * not needed, because the client fetches its state after the welcome.
   */
  void sendState(StateChange.Topic topic, @Nullable RoomId room) {
    if (features.contains(Feature.STATE)) {
      shard.execute(
          () -> {
            if (state instanceof Open) {
              send(ServerFrames.state(topic.wireName(), room));
            }
          });
    }
  }

  /**
   * Puts the text of a frame into the write queue; ends a connection whose client reads too slowly.
   */
  void send(byte[] text) {
    if (state instanceof Closing) {
      return;
    }
    if (!writeQueue.offer(text)) {
      handlers.metrics().slowClose();
      close(CloseCode.TOO_SLOW);
      return;
    }
    regulate();
    if (!unflushed) {
      unflushed = true;
      shard.flushSoon(this);
    }
  }

  /**
   * Writes a frame that others get too, without a copy.
   *
   * @param frame stays the caller's
   * @return false when something is to be written before it: then it goes through the queue
   */
  boolean write(ByteBuf frame) {
    if (unflushed || !writeQueue.isEmpty() || !(state instanceof Open) || !writer.isWritable()) {
      return false;
    }
    writer.write(frame.retain());
    wrote = true;
    unflushed = true;
    shard.flushSoon(this);
    return true;
  }

  /** Writes as much of the write queue as the socket takes. */
  void flush() {
    unflushed = false;
    boolean wroteBefore = wrote;
    wrote = false;
    if (writeWaiting() || wroteBefore) {
      writer.flush();
      if (backpressure.isHolding()) {
        silence.broken(); // it is not heard, but it takes what it is sent
        regulate();
      }
    }
    if (history != null && !(state instanceof Closing)) {
      history.proceed();
    }
    if (live != null) {
      live.proceed();
    }
  }

  private void regulate() {
    if (state instanceof Open) {
      backpressure.regulate(unanswered, writeQueue.bytes());
    }
  }

  private boolean writeWaiting() {
    boolean written = false;
    while (!writeQueue.isEmpty() && writer.isWritable()) {
      writer.write(writeQueue.next(channel.alloc()));
      written = true;
    }
    return written;
  }

  /** Whether there is room for a large answer. */
  boolean hasRoom() {
    return writeQueue.bytes() <= handlers.config().outboxBytes() / 4;
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (writer.isWritable()) {
      flush();
    }
  }

  // --- time

  /** Called by {@link LoopShard#tick()}. */
  void tick(long now, Instant time) {
    switch (state) {
      case AwaitingHello(long deadline) -> {
        if (now - deadline > 0) {
          close(CloseCode.NOT_AUTHENTICATED);
        }
      }
      case Joining(long deadline, _, _) -> {
        if (now - deadline > 0) {
          close(CloseCode.TRY_AGAIN_LATER);
        }
      }
      case Open(Identity identity) -> {
        if (handlers.joiner().isOver(identity, time)) {
          close(CloseCode.NOT_AUTHENTICATED);
        } else {
          listen();
        }
      }
      case Closing(long deadline) -> {
        if (now - deadline > 0) {
          channel.close();
        }
      }
    }
  }

  private void listen() {
    switch (silence.tick()) {
      case NOTHING -> {}
      case PING -> {
        if (writer.isWritable()) {
          writer.writeAndFlush(WebSocketFrames.ping(channel.alloc()));
        }
      }
      case CLOSE -> close(CloseCode.NO_HEARTBEAT);
    }
  }

  // --- the end

  /** A message of the client went into the ingest log. */
  void asked() {
    unanswered++;
    regulate();
  }

  /** And its answer came out. */
  void answered() {
    unanswered--;
    regulate();
    if (leave == Leave.WHEN_ANSWERED) {
      closeWhenAnswered();
    }
  }

  /** Tells the client to reconnect after so long; false when it was told before, or is not open. */
  boolean askToLeave(Duration after) {
    if (leave != Leave.NO || !(state instanceof Open)) {
      return false;
    }
    leave = Leave.ASKED;
    send(ServerFrames.reconnect(after));
    return true;
  }

  void closeWhenAnswered() {
    leave = Leave.WHEN_ANSWERED;
    if (unanswered == 0) {
      close(CloseCode.RESTARTING);
    }
  }

  /** Whether it has not said who it is. */
  boolean isStranger() {
    return state instanceof AwaitingHello;
  }

  /** The one way to end a connection from here; idempotent. */
  void close(CloseCode code) {
    if (state instanceof Closing) {
      return;
    }
    Identity identity = identity();
    LOG.atDebug()
        .addKeyValue("connectionId", id)
        .addKeyValue("userId", identity == null ? null : identity.userId())
        .addKeyValue("code", code.number())
        .log("closing");
    boolean slow = code == CloseCode.TOO_SLOW;
    if (!slow) {
      writeWaiting();
    }
    writeQueue.clear();
    depart(slow ? CLOSING_SLOWLY : CLOSING);
    writer
        .end(WebSocketFrames.close(channel.alloc(), code))
        .addListener(
            (ChannelFutureListener)
                written -> {
                  if (written.isSuccess() && channel instanceof DuplexChannel duplex) {
                    duplex.shutdownOutput();
                  } else {
                    channel.close();
                  }
                });
  }

  /** Gives up all that the connection held; the socket may live a little longer. */
  private void depart(Duration closing) {
    ConnectionState left = state;
    state = new Closing(System.nanoTime() + closing.toNanos());
    channel.config().setAutoRead(true);
    seats.leaveAll();
    if (watch != null) {
      handlers.watches().end(watch);
      watch = null;
    }
    history = null;
    if (live != null) {
      live.end();
      live = null;
    }
    if (left instanceof Joining joining) {
      joining.changes().forEach(Runnable::run); // they give back what they hold
    }
    if (left instanceof Open(Identity identity)) {
      handlers.joiner().leave(this, identity.session());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (!(state instanceof Closing)) {
      depart(CLOSING);
    }
    shard.remove(this);
    handlers.connections().ended(this);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException || cause instanceof PrematureChannelClosureException) {
      channel.close(); // the client is gone; there is nobody to tell
      return;
    }
    CloseCode code = Refusals.closeCode(cause);
    if (code == CloseCode.INTERNAL_ERROR) {
      LOG.atError().addKeyValue("connectionId", id).setCause(cause).log("a connection failed");
    }
    close(code);
  }
}
