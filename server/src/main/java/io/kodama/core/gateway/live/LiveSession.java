package io.kodama.core.gateway.live;

import io.kodama.core.gateway.live.Rights.Answer;
import io.kodama.core.gateway.live.Rights.Right;
import io.kodama.core.live.Keep;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.EventFrames;
import io.kodama.model.EventName;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.TokenBucket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The live event state of one connection: its subscriptions and the events it publishes. Confined
 * to the connection's event loop.
 */
public final class LiveSession {

  /** Maximum number of events waiting for a permission check. */
  private static final int MAX_WAITING = 500;

  /** Maximum number of cached publish permissions. */
  private static final int MAX_RIGHTS = 1_000;

  private final Outlet outlet;
  private final LiveEvents events;
  private final LiveLoop loop;
  private final Viewer viewer;
  private final UserId userId;
  private final TokenBucket rate;

  /**
   * The rooms of the latest watch request, each with its subscription once permission is granted.
   */
  private final Map<RoomId, Optional<Place>> watched = new LinkedHashMap<>();

  private final Map<RoomId, Answer> rights = new HashMap<>(2);
  private final Deque<ClientFrame.Event> waiting = new ArrayDeque<>(2);

  /** The values that rooms retain while this connection is open. */
  private final Map<LiveEvent.Key, LiveEvent> here = new LinkedHashMap<>(2);

  private boolean ended;

  LiveSession(Outlet outlet, LiveEvents events, LiveLoop loop) {
    this.outlet = outlet;
    this.events = events;
    this.loop = loop;
    this.userId = outlet.userId();
    this.viewer = new Viewer(outlet, loop, events.limits().waitingBytes());
    this.rate =
        new TokenBucket(
            events.limits().events().permits(),
            events.limits().events().per(),
            events.limits().events().burst(),
            System.nanoTime());
  }

  /** Replaces the list of watched rooms. */
  public void watch(ClientFrame.Watch frame) {
    int most = events.limits().rooms();
    if (frame.roomIds().size() > most) {
      refuse(frame, "", ErrorCode.BAD_REQUEST, "at most " + most + " rooms can be watched");
      return;
    }
    Map<RoomId, String> wanted = new LinkedHashMap<>();
    for (String text : frame.roomIds()) {
      RoomId.parse(text)
          .ifPresentOrElse(
              room -> wanted.put(room, text),
              () -> refuse(frame, text, ErrorCode.NOT_FOUND, "no such room"));
    }
    for (RoomId room : List.copyOf(watched.keySet())) {
      if (!wanted.containsKey(room)) {
        leave(room);
      }
    }
    wanted.forEach((room, text) -> watch(frame, room, text));
  }

  private void watch(ClientFrame.Watch frame, RoomId room, String text) {
    Optional<Place> place = watched.get(room);
    if (place != null && place.isPresent()) {
      place.get().room().repeat(place.get(), loop);
    } else if (outlet.isMember(room)) {
      watched.put(room, Optional.of(events.rooms().watch(room, viewer, loop)));
    } else {
      watched.put(room, Optional.empty());
      events.ask(
          rights -> rights.toWatch(room, userId),
          loop,
          answer -> admit(room, answer, () -> refuse(frame, text, answer)));
    }
  }

  private void admit(RoomId room, @Nullable Answer answer, Runnable refuse) {
    Optional<Place> place = watched.get(room);
    if (ended || place == null || place.isPresent()) {
      return; // a newer request dropped the room or already subscribed to it
    }
    if (answer != null && answer.right() == Right.YES) {
      watched.put(room, Optional.of(events.rooms().watch(room, viewer, loop)));
    } else {
      watched.remove(room);
      refuse.run();
    }
  }

  private void leave(RoomId room) {
    Optional<Place> place = watched.remove(room);
    if (place != null && place.isPresent()) {
      events.rooms().leave(room, place.get(), loop);
      viewer.forget(room);
    }
  }

  /**
   * Handles the user's removal from a room. The subscription continues only if the room is open to
   * all users.
   */
  public void removedFrom(RoomId room) {
    rights.remove(room);
    if (watched.containsKey(room)) {
      leave(room);
      watched.put(room, Optional.empty());
      events.ask(
          rights -> rights.toWatch(room, userId), loop, answer -> admit(room, answer, () -> {}));
    }
  }

  /** Publishes an event, preserving the order of this connection's events. */
  public void publish(ClientFrame.Event event) {
    long now = System.nanoTime();
    Fault fault = fault(event);
    if (fault != null) {
      refuse(event, event.roomText(), fault.code(), fault.text());
    } else if (!rate.tryAcquire(1, now)) {
      refuse(event, "too many events from this connection", rate.until(1, now));
    } else if (waiting.size() == MAX_WAITING) {
      refuse(event, "too many events wait to be checked", Duration.ofSeconds(1));
    } else {
      waiting.add(event);
      if (waiting.size() == 1) {
        proceed(null);
      }
    }
  }

  private record Fault(ErrorCode code, String text) {}

  private @Nullable Fault fault(ClientFrame.Event event) {
    if (!EventName.isValid(event.name())) {
      return new Fault(ErrorCode.BAD_REQUEST, EventName.RULE);
    }
    if (event.data().bytes().length > events.limits().dataBytes()) {
      return new Fault(
          ErrorCode.TOO_LARGE, "data has at most " + events.limits().dataBytes() + " bytes");
    }
    return EventFrames.isNull(event.data().bytes()) && event.keep() == Keep.NO
        ? new Fault(ErrorCode.BAD_REQUEST, "data is null only to take away what is kept")
        : null;
  }

  /**
   * Publishes pending events up to the first one that needs a permission query.
   *
   * @param asked the permission for the first pending event, if it was just queried
   */
  private void proceed(@Nullable Answer asked) {
    Answer answer = asked;
    List<LiveEvent> passed = new ArrayList<>();
    while (!waiting.isEmpty() && !ended) {
      ClientFrame.Event event = waiting.getFirst();
      RoomId room = event.roomId().orElse(null);
      if (room == null) {
        answer = new Answer(Right.NOT_FOUND, System.nanoTime());
      } else if (answer == null) {
        Answer known = rights.get(room);
        if (known == null || !events.rights().isGood(room, known)) {
          publish(passed);
          events.ask(rights -> rights.toPublish(room, userId), loop, this::proceedWith);
          return;
        }
        answer = known;
      } else {
        remember(room, answer);
      }
      waiting.remove();
      pass(event, room, answer).ifPresent(passed::add);
      answer = null;
    }
    publish(passed);
  }

  private void remember(RoomId room, Answer answer) {
    if (rights.size() == MAX_RIGHTS) {
      rights.clear(); // evicted permissions are queried again
    }
    rights.put(room, answer);
  }

  private void proceedWith(@Nullable Answer answer) {
    if (answer == null) {
      ClientFrame.Event event = waiting.poll();
      if (event != null && !ended) {
        outlet.refuse(
            event, event.roomText(), ErrorCode.BUSY, "the database is away", Duration.ofSeconds(1));
      }
    }
    proceed(answer);
  }

  private Optional<LiveEvent> pass(ClientFrame.Event event, @Nullable RoomId room, Answer answer) {
    if (room == null || answer.right() != Right.YES) {
      refuse(event, event.roomText(), answer);
      return Optional.empty();
    }
    Duration wait = events.waitFor(room);
    if (wait != null) {
      refuse(event, "too many events into this room", wait);
      return Optional.empty();
    }
    LiveEvent passed =
        EventFrames.event(
            room,
            event.name(),
            event.data().bytes(),
            event.keep(),
            userId,
            outlet.sessionId(),
            events.clock().instant());
    if (event.keep() == Keep.HERE) {
      if (passed.isGone()) {
        here.remove(passed.key());
      } else {
        here.put(passed.key(), passed);
      }
    }
    return Optional.of(passed);
  }

  private void publish(List<LiveEvent> passed) {
    if (!passed.isEmpty()) {
      events.publish(passed);
    }
  }

  /**
   * Resumes writing after the socket has become writable or higher-priority frames have been
   * written.
   */
  public void proceed() {
    viewer.proceed();
  }

  /** Ends the session and removes the values that rooms retained for this connection. */
  public void end() {
    if (!ended) {
      ended = true;
      List.copyOf(watched.keySet()).forEach(this::leave);
      waiting.clear();
      Instant now = events.clock().instant();
      publish(here.values().stream().map(kept -> EventFrames.gone(kept, userId, now)).toList());
      here.clear();
    }
  }

  private void refuse(ClientFrame.Live frame, String room, @Nullable Answer answer) {
    if (answer == null) {
      outlet.refuse(frame, room, ErrorCode.BUSY, "the database is away", Duration.ofSeconds(1));
    } else if (answer.right() == Right.NOT_ALLOWED) {
      refuse(frame, room, ErrorCode.NOT_ALLOWED, "others publish events in this room");
    } else {
      refuse(frame, room, ErrorCode.NOT_FOUND, "no such room");
    }
  }

  private void refuse(ClientFrame.Live frame, String room, ErrorCode code, String message) {
    outlet.refuse(frame, room, code, message, null);
  }

  private void refuse(ClientFrame.Event event, String message, Duration wait) {
    outlet.refuse(event, event.roomText(), ErrorCode.RATE_LIMITED, message, wait);
  }
}
