package io.kodama.client;

import io.kodama.client.frame.Changes;
import io.kodama.client.frame.FrameHandler;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.MarkedUnread;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.PostPage;
import io.kodama.client.frame.ServerFrame;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handles the incoming frames of one connection. Runs on the client thread. */
final class Reception implements FrameHandler {

  private final Outbound outbound;
  private final RoomNews news;
  private final Audience audience;
  private final Runnable renewed;
  private final Consumer<Duration> reconnect;
  private String userId = "";

  /**
   * @param renewed called when the server accepts a repeated {@code hello}
   * @param reconnect called when the server requests a reconnect
   */
  Reception(
      Outbound outbound,
      RoomNews news,
      Audience audience,
      Runnable renewed,
      Consumer<Duration> reconnect) {
    this.outbound = outbound;
    this.news = news;
    this.audience = audience;
    this.renewed = renewed;
    this.reconnect = reconnect;
  }

  /** Handles the first welcome of the connection. */
  void welcome(ServerFrame.Welcome welcome, Map<String, Long> revs) {
    userId = welcome.userId();
    news.connected(welcome, revs);
  }

  @Override
  public void onWelcome(ServerFrame.Welcome again, Map<String, Long> revs) {
    for (ServerFrame.RoomPosition room : again.rooms()) {
      outbound.signal(signals -> signals.marked(room.roomId(), room.readSeq()));
      news.locate(room.roomId(), room.lastSeq(), revs.get(room.roomId()));
    }
    renewed.run();
  }

  @Override
  public void onPost(Post post) {
    news.live(post);
  }

  @Override
  public void onPage(String roomId, PostPage page) {
    Questions.Question question = outbound.answered(roomId);
    if (question == null) {
      return; // its request was already matched to an unrelated rejection
    }
    CompletableFuture<ServerFrame.SyncPage> promise = question.promise();
    if (promise != null) {
      promise.complete(
          new ServerFrame.SyncPage(
              roomId, page.posts().stream().map(Post::message).toList(), page.hasMore()));
    } else {
      news.page(roomId, page);
    }
  }

  @Override
  public void onChanges(Changes changes) {
    news.changed(changes);
  }

  @Override
  public void onRoom(ServerFrame.RoomChange change, @Nullable Long rev) {
    switch (change.change()) {
      case "removed", "deleted" -> {
        news.left(change.roomId());
        outbound.signal(signals -> signals.forget(change.roomId()));
        outbound.watched(rooms -> rooms.left(change.roomId()));
      }
      case "added" -> {
        outbound.watched(rooms -> rooms.joined(change.roomId()));
        if (change.lastSeq() != null) {
          news.locate(change.roomId(), change.lastSeq(), rev);
        }
      }
      default -> {} // "updated", and kinds added by later versions
    }
    audience.tell(listener -> listener.onRoomChange(change));
  }

  @Override
  public void onUnread(MarkedUnread unread) {
    // Drop the pending read marker, which would undo this on the next connection.
    outbound.signal(signals -> signals.forget(unread.roomId()));
    audience.tell(listener -> listener.onUnread(unread));
  }

  @Override
  public void onEvent(LiveEvent event) {
    greet();
    tell(outbound.watched(rooms -> rooms.heard(event)));
  }

  /** Delivers the known retained values to new watchers of an already watched room. */
  void greet() {
    tell(outbound.watched(WatchedRooms::greet));
  }

  private void tell(List<WatchedRooms.Telling> tellings) {
    for (WatchedRooms.Telling telling : tellings) {
      audience.attempt(telling::tell);
    }
  }

  /** Returns whether the rejection was for a live event or a room subscription. */
  private boolean refusedEvent(ServerFrame.Refusal refusal) {
    String name = refusal.name();
    if (name != null && outbound.eventRefused(refusal, name)) {
      return true;
    }
    long retryAt = System.nanoTime() + Outbound.retryAfter(refusal).toNanos();
    List<Watch> watches = outbound.watched(rooms -> rooms.refused(refusal, retryAt));
    RefusedException reason = Outbound.refusal(refusal);
    watches.forEach(watch -> audience.attempt(() -> watch.refuse(name, reason)));
    return !watches.isEmpty();
  }

  @Override
  public void onOther(ServerFrame frame) {
    switch (frame) {
      case ServerFrame.Ack ack -> acked(ack);
      case ServerFrame.Read read -> read(read);
      case ServerFrame.Typing typing -> audience.tell(listener -> listener.onTyping(typing));
      case ServerFrame.Presence presence ->
          audience.tell(listener -> listener.onPresence(presence));
      case ServerFrame.Refusal refusal -> refused(refusal);
      case ServerFrame.Reconnect wanted ->
          reconnect.accept(Duration.ofMillis(Math.clamp(wanted.afterMs(), 0, 3_600_000)));
      default -> {} // handled by another callback, or ignored
    }
  }

  private void acked(ServerFrame.Ack ack) {
    UUID clientId = clientId(ack.clientId());
    if (clientId != null) {
      audience.attempt(() -> outbound.acked(clientId, ack.timestamp()));
    }
  }

  private void read(ServerFrame.Read read) {
    if (read.userId().equals(userId)) {
      outbound.signal(signals -> signals.marked(read.roomId(), read.seq()));
    }
    audience.tell(listener -> listener.onRead(read));
  }

  private void refused(ServerFrame.Refusal refusal) {
    String id = refusal.clientId();
    UUID clientId = id == null ? null : clientId(id);
    if (clientId != null) {
      audience.attempt(
          () -> {
            if (!outbound.refused(clientId, refusal)) {
              audience.failed(Outbound.refusal(refusal));
            }
          });
      return;
    }
    if (refusedEvent(refusal)) {
      return;
    }
    Questions.Question question = refusal.name() == null ? outbound.refusedQuestion(refusal) : null;
    if (question == null) {
      audience.failed(Outbound.refusal(refusal));
    } else if (question.promise() == null
        && !news.refused(
            question.roomId(), refusal.code().temporary(), Outbound.retryAfter(refusal))) {
      audience.failed(Outbound.refusal(refusal));
    }
  }

  private static @Nullable UUID clientId(String text) {
    try {
      return UUID.fromString(text);
    } catch (IllegalArgumentException e) {
      return null; // not an ID that this client generated
    }
  }
}
