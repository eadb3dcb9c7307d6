package io.kodama.core.gateway.rooms;

import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/**
 * Sends new members the messages between their joining and the start of their subscription. A
 * client that sees a gap syncs, so one message suffices if they are many, and none once a live
 * message has followed. Thread-safe.
 */
record JoinBacklog(MessageStore messages, MessageChangeStore changes) {

  private static final int MAX_MESSAGES = 50;
  private static final int MAX_BYTES = 32 * 1024;

  /** A longer backlog, such as that of an import, counts as history. */
  private static final int MAX_GAP = 2_000;

  /** Returns the room for the {@code room} frame of a user who joined after the given message. */
  static Room asOf(Room room, long joinSeq) {
    if (joinSeq >= room.lastSeq() || room.lastSeq() - joinSeq > MAX_GAP) {
      return room;
    }
    return new Room(
        room.roomId(),
        room.type(),
        room.name(),
        room.membersCount(),
        joinSeq,
        room.lastRev(),
        room.createdAt(),
        room.archived(),
        room.slowModeSeconds(),
        room.topic(),
        room.postsFrom(),
        room.membersManage(),
        room.managed());
  }

  /**
   * Blocks. Returns the subscriptions for which the call must be repeated, because the frame of a
   * later change may have overtaken the messages.
   *
   * @param announcedSeq the {@code last_seq} of their {@code room} frame
   */
  List<RoomSubscription> send(
      RoomFeed feed, long announcedSeq, List<RoomSubscription> subscriptions)
      throws InterruptedException, ExecutionException {
    long rev = feed.revs().newest(0);
    long last = subscriptions.stream().mapToLong(RoomSubscription::after).max().orElseThrow();
    List<RoomFrame> frames =
        read(feed.roomId(), last - announcedSeq > MAX_MESSAGES ? last : announcedSeq + 1, last);
    List<RoomSubscription> overtaken = new ArrayList<>();
    for (var group :
        subscriptions.stream()
            .collect(Collectors.groupingBy(one -> one.connection().shard()))
            .entrySet()) {
      Runnable task =
          () -> {
            List<RoomSubscription> waiting =
                group.getValue().stream().filter(JoinBacklog::isWaiting).toList();
            if (feed.revs().newest(0) == rev) {
              waiting.forEach(subscription -> deliver(subscription, frames));
            } else {
              overtaken.addAll(waiting);
            }
          };
      CompletableFuture.runAsync(task, group.getKey()).get();
    }
    return overtaken;
  }

  private List<RoomFrame> read(RoomId room, long first, long last) {
    List<Message> run = messages.readRange(room, first, last, MAX_MESSAGES);
    List<OwnReaction> reactions = changes.listReactions(room, run);
    List<RoomFrame> frames =
        run.stream().map(message -> RoomFrame.message(message, reactions, null)).toList();
    boolean fits =
        run.size() > last - first
            && frames.stream().mapToInt(frame -> frame.bytes().length).sum() <= MAX_BYTES;
    return fits || first == last ? frames : read(room, last, last);
  }

  private static boolean isWaiting(RoomSubscription subscription) {
    RoomFeed feed = subscription.feed();
    return subscription.connection().subscriptions().find(feed.roomId()) == subscription
        && feed.position() <= subscription.after();
  }

  private static void deliver(RoomSubscription subscription, List<RoomFrame> frames) {
    RoomConnection connection = subscription.connection();
    for (RoomFrame frame : frames) {
      Viewer viewer = connection.viewer();
      if (viewer != null && frame.seq() <= subscription.after()) {
        connection.send(frame.own().forViewer(viewer, frame.bytes()));
      }
    }
  }
}
