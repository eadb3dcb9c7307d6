package io.kodama.core.gateway.live;

import io.kodama.core.gateway.live.LivePermissions.Access;
import io.kodama.core.gateway.live.LivePermissions.PermissionResult;
import io.kodama.core.gateway.socket.BufferMeter;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.LiveEventFrames;
import io.kodama.model.EventName;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.TokenBucket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The live event state of one connection: its subscriptions and the events it publishes. Confined
 * to the connection's event loop.
 */
public final class LiveSession {

  /** Maximum number of events waiting for a permission check. */
  private static final int MAX_PENDING = 500;

  /** Maximum number of cached publish permissions. */
  private static final int MAX_CACHED_PERMISSIONS = 1_000;

  private final LiveConnection connection;
  private final LiveEventService events;
  private final LiveEventScheduler loop;
  private final LiveEventWriter writer;
  private final UserId userId;
  private final TokenBucket rate;

  /**
   * The rooms of the latest watch request, each with its subscription once permission is granted.
   */
  private final Map<RoomId, Optional<LiveSubscription>> watched = new LinkedHashMap<>();

  /** The latest running subscription check of each room. The results of earlier ones are stale. */
  private final Map<RoomId, SubscriptionCheck> checks = new HashMap<>(2);

  private final Map<RoomId, PermissionResult> permissions = new HashMap<>(2);
  private final Deque<ClientFrame.Event> pending = new ArrayDeque<>(2);

  private final SessionValues sessionValues;

  /** Created for the first published event. */
  private LiveEventFrames.@Nullable Encoder encoder;

  private long checkCount;
  private boolean closed;

  private record SubscriptionCheck(long number, Consumer<@Nullable PermissionResult> onRejected) {}

  LiveSession(LiveConnection connection, LiveEventService events, LiveEventScheduler loop) {
    this.connection = connection;
    this.events = events;
    this.loop = loop;
    this.userId = connection.userId();
    this.writer = new LiveEventWriter(connection, loop, events.limits().waitingBytes());
    this.sessionValues = new SessionValues(events.limits());
    this.rate =
        new TokenBucket(
            events.limits().events().permits(),
            events.limits().events().per(),
            events.limits().events().burst(),
            System.nanoTime());
  }

  /** Replaces the list of watched rooms. */
  public void watch(ClientFrame.Watch frame) {
    int maxRooms = events.limits().rooms();
    if (frame.roomIds().size() > maxRooms) {
      reject(frame, "", ErrorCode.BAD_REQUEST, "room_ids can have at most " + maxRooms + " rooms.");
      return;
    }
    Map<RoomId, String> requested = new LinkedHashMap<>();
    for (String text : frame.roomIds()) {
      RoomId.parse(text)
          .ifPresentOrElse(
              room -> requested.put(room, text),
              () -> reject(frame, text, ErrorCode.NOT_FOUND, "room_ids contains an invalid ID"));
    }
    for (RoomId room : List.copyOf(watched.keySet())) {
      if (!requested.containsKey(room)) {
        unsubscribe(room);
      }
    }
    requested.forEach((room, text) -> watch(frame, room, text));
  }

  private void watch(ClientFrame.Watch frame, RoomId room, String text) {
    Optional<LiveSubscription> subscription = watched.get(room);
    if (subscription != null && subscription.isPresent()) {
      subscription.get().room().resendState(subscription.get(), loop);
    } else if (connection.isMember(room)) {
      watched.put(room, Optional.of(events.rooms().subscribe(room, writer, loop)));
    } else if (events.watchChecks().tryAcquire(userId)) {
      subscribeIfPermitted(
          room,
          () -> events.watchChecks().release(userId),
          permission -> reject(frame, text, permission));
    } else {
      connection.reject(
          frame,
          text,
          ErrorCode.BUSY,
          "Too many rooms are waiting for a permission check. Try again later.",
          Duration.ofSeconds(1));
    }
  }

  private void subscribeIfPermitted(
      RoomId room, Runnable onChecked, Consumer<@Nullable PermissionResult> onRejected) {
    SubscriptionCheck check = new SubscriptionCheck(++checkCount, onRejected);
    checks.put(room, check);
    watched.put(room, Optional.empty());
    events.checkPermission(
        permissions -> permissions.checkSubscribe(room, userId),
        loop,
        permission -> {
          onChecked.run();
          completeSubscription(room, check, permission);
        });
  }

  private void completeSubscription(
      RoomId room, SubscriptionCheck check, @Nullable PermissionResult permission) {
    Optional<LiveSubscription> subscription = watched.get(room);
    if (!checks.remove(room, check) || closed || subscription == null || subscription.isPresent()) {
      return; // a newer request replaced the check, dropped the room or already subscribed to it
    }
    if (permission != null && permission.access() == Access.YES) {
      watched.put(room, Optional.of(events.rooms().subscribe(room, writer, loop)));
    } else {
      watched.remove(room);
      check.onRejected().accept(permission);
    }
  }

  private void unsubscribe(RoomId room) {
    Optional<LiveSubscription> subscription = watched.remove(room);
    if (subscription != null && subscription.isPresent()) {
      events.rooms().unsubscribe(room, subscription.get(), loop);
      writer.removeRoom(room);
    }
  }

  /**
   * Handles the user's removal from a room. The subscription continues only if the room is open to
   * all users.
   */
  public void removedFrom(RoomId room) {
    permissions.remove(room);
    if (watched.containsKey(room)) {
      unsubscribe(room);
      SubscriptionCheck running = checks.get(room);
      subscribeIfPermitted(
          room,
          () -> {},
          running == null ? permission -> reportBan(room, permission) : running.onRejected());
    }
  }

  private void reportBan(RoomId room, @Nullable PermissionResult permission) {
    if (permission != null && permission.access() == Access.BANNED) {
      reject(new ClientFrame.Watch(List.of(room.toString())), room.toString(), permission);
    }
  }

  /** Checks again whether the user may watch the channels of which they are not a member. */
  public void recheckChannels() {
    permissions.clear();
    watched.keySet().stream()
        .filter(room -> !connection.isMember(room))
        .toList()
        .forEach(this::removedFrom);
  }

  /** Ends the subscriptions to channels that have become private, and interrupts no other. */
  public void verifyChannels(Predicate<RoomId> hasChanged) {
    for (RoomId room : List.copyOf(watched.keySet())) {
      if (hasChanged.test(room) && !connection.isMember(room)) {
        events.checkPermission(
            permissions -> permissions.checkSubscribe(room, userId),
            loop,
            permission -> {
              if (!closed && (permission == null || permission.access() != Access.YES)) {
                removedFrom(room);
              }
            });
      }
    }
  }

  /** Publishes an event, preserving the order of this connection's events. */
  public void publish(ClientFrame.Event event) {
    long now = System.nanoTime();
    ValidationError fault = validate(event);
    if (fault != null) {
      reject(event, event.roomText(), fault.code(), fault.text());
    } else if (!rate.tryAcquire(1, now)) {
      reject(
          event,
          "Too many events from this connection. Try again later.",
          rate.timeUntilAvailable(1, now));
    } else if (pending.size() == MAX_PENDING) {
      reject(
          event,
          "Too many events are waiting for a permission check. Try again later.",
          Duration.ofSeconds(1));
    } else {
      pending.add(event);
      if (pending.size() == 1) {
        proceed(null, now);
      } else {
        connection.writer().growth().add(event.data().bytes().length);
      }
    }
  }

  private record ValidationError(ErrorCode code, String text) {}

  private @Nullable ValidationError validate(ClientFrame.Event event) {
    if (!EventName.isValid(event.name())) {
      return new ValidationError(ErrorCode.BAD_REQUEST, EventName.RULE);
    }
    if (event.data().bytes().length > events.limits().dataBytes()) {
      return new ValidationError(
          ErrorCode.TOO_LARGE, "data must have at most " + events.limits().dataBytes() + " bytes");
    }
    return LiveEventFrames.isNull(event.data().bytes()) && event.keep() == RetainMode.NO
        ? new ValidationError(
            ErrorCode.BAD_REQUEST,
            "data can be null only together with keep, to delete the retained value")
        : null;
  }

  /**
   * Publishes pending events up to the first one that needs a permission query.
   *
   * @param queried the permission for the first pending event, if it was just queried
   */
  private void proceed(@Nullable PermissionResult queried, long now) {
    PermissionResult permission = queried;
    List<LiveEvent> accepted = new ArrayList<>(pending.size());
    while (!pending.isEmpty() && !closed) {
      ClientFrame.Event event = pending.getFirst();
      RoomId room = event.roomId().orElse(null);
      if (room == null) {
        permission = new PermissionResult(Access.NOT_FOUND, now);
      } else if (permission == null) {
        PermissionResult known = permissions.get(room);
        if (known == null || !events.permissions().isValid(room, known, now)) {
          publish(accepted);
          events.checkPermission(
              permissions -> permissions.checkPublish(room, userId),
              loop,
              this::onPublishPermission);
          return;
        }
        permission = known;
      } else {
        cachePermission(room, permission);
      }
      pending.remove();
      if (room == null || permission.access() != Access.YES) {
        reject(event, event.roomText(), permission);
      } else if (acquireRoomPermit(event, room, now)) {
        accept(event, room, accepted);
      }
      permission = null;
    }
    publish(accepted);
  }

  private void cachePermission(RoomId room, PermissionResult permission) {
    if (permissions.size() == MAX_CACHED_PERMISSIONS) {
      permissions.clear(); // evicted permissions are queried again
    }
    permissions.put(room, permission);
  }

  private void onPublishPermission(@Nullable PermissionResult permission) {
    if (permission == null) {
      ClientFrame.Event event = pending.poll();
      if (event != null && !closed) {
        connection.reject(
            event,
            event.roomText(),
            ErrorCode.BUSY,
            "The database is unavailable. Try again later.",
            Duration.ofSeconds(1));
      }
    }
    proceed(permission, System.nanoTime());
  }

  /** Rejects the event and returns false if it exceeds the room's rate limit. */
  private boolean acquireRoomPermit(ClientFrame.Event event, RoomId room, long now) {
    Duration wait = events.acquireRoomPermit(room, now);
    if (wait != null) {
      reject(event, "Too many events in this room. Try again later.", wait);
    }
    return wait == null;
  }

  private void accept(ClientFrame.Event event, RoomId room, List<LiveEvent> batch) {
    if (encoder == null) {
      encoder = new LiveEventFrames.Encoder(userId, connection.sessionId());
    }
    LiveEvent accepted =
        encoder.encode(
            room, event.name(), event.data().bytes(), event.keep(), events.clock().instant());
    batch.add(accepted);
    if (event.keep() == RetainMode.HERE) {
      long before = sessionValues.memoryBytes();
      sessionValues.apply(accepted);
      addRemovals(sessionValues::pollExcess, batch);
      connection.writer().growth().add(Math.max(0, sessionValues.memoryBytes() - before));
    }
  }

  private void addRemovals(Supplier<@Nullable LiveEvent> values, List<LiveEvent> batch) {
    for (LiveEvent value = values.get(); value != null; value = values.get()) {
      batch.add(LiveEventFrames.removal(value, userId, events.clock().instant()));
    }
  }

  private void publish(List<LiveEvent> accepted) {
    if (!accepted.isEmpty()) {
      events.publish(accepted);
    }
  }

  /**
   * Resumes writing after the socket has become writable or higher-priority frames have been
   * written.
   */
  public void proceed() {
    writer.drainBacklog();
  }

  /** Reports the waiting events and the values of this connection. */
  public void measure(BufferMeter meter) {
    writer.backlog().measure(meter);
    meter.addOwn(sessionValues.memoryBytes());
    pending.forEach(event -> meter.addOwn(event.data().bytes().length));
  }

  /** Drops the waiting transient events. Returns false if there were none. */
  public boolean dropTransientEvents() {
    return writer.backlog().dropTransient();
  }

  /** Ends the session and removes the values that rooms retained for this connection. */
  public void close() {
    if (!closed) {
      closed = true;
      List.copyOf(watched.keySet()).forEach(this::unsubscribe);
      pending.clear();
      List<LiveEvent> removals = new ArrayList<>();
      addRemovals(sessionValues::poll, removals);
      publish(removals);
    }
  }

  private void reject(ClientFrame.Live frame, String room, @Nullable PermissionResult permission) {
    if (permission == null) {
      connection.reject(
          frame,
          room,
          ErrorCode.BUSY,
          "The database is unavailable. Try again later.",
          Duration.ofSeconds(1));
    } else if (permission.access() == Access.BANNED) {
      reject(frame, room, ErrorCode.NOT_ALLOWED, "You are banned from this channel.");
    } else if (permission.access() == Access.NOT_ALLOWED) {
      reject(
          frame,
          room,
          ErrorCode.NOT_ALLOWED,
          "You are not allowed to publish events in this room.");
    } else {
      reject(frame, room, ErrorCode.NOT_FOUND, "No such room.");
    }
  }

  private void reject(ClientFrame.Live frame, String room, ErrorCode code, String message) {
    connection.reject(frame, room, code, message, null);
  }

  private void reject(ClientFrame.Event event, String message, Duration wait) {
    connection.reject(event, event.roomText(), ErrorCode.RATE_LIMITED, message, wait);
  }
}
