package io.kodama.core.gateway.rooms;

import io.kodama.core.gateway.coalesce.LargeRoomMarkers;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.OpenedRoom;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.RoomStore.RoomUser;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Sends the {@code head} frames of a batch. The read markers of a large room come from its {@link
 * LargeRoomMarkers}, so that the cost of a frame does not grow with the members. Confined to the
 * thread of {@link ReadMarkerHandler}.
 */
record HeadSender(RoomStore rooms, InstantSource clock) {

  /** A room that a connection has added to its focus. */
  record Request(RoomSubscription subscription, RoomUser member) {}

  /**
   * Sends a frame for each request that has a state. Sends none if it fails.
   *
   * @param states read after the requests were made
   */
  void send(List<Request> requests, Map<RoomUser, OpenedRoom> states) {
    Map<RoomFeed, OpenedRoom> opened = new HashMap<>();
    List<RoomSubscription> recipients = new ArrayList<>();
    for (Request request : requests) {
      RoomSubscription subscription = request.subscription();
      OpenedRoom state = states.get(request.member());
      if (state != null) {
        opened.put(subscription.feed(), state);
        recipients.add(subscription);
      }
    }
    refreshMarkers(opened);
    Map<RoomFeed, byte[]> frames = new HashMap<>();
    opened.forEach((feed, state) -> frames.put(feed, encode(feed, state)));
    Map<LoopShard, List<RoomSubscription>> ready = new HashMap<>();
    for (RoomSubscription subscription : recipients) {
      LoopShard shard = subscription.connection().shard();
      long rev = Objects.requireNonNull(opened.get(subscription.feed())).versions().head().rev();
      // A head that overtakes its changes makes the client fetch them, which adds to an overload.
      if (!subscription
          .feed()
          .revs()
          .deferUntilDelivery(
              rev, () -> shard.execute(() -> deliver(List.of(subscription), frames)))) {
        ready.computeIfAbsent(shard, _ -> new ArrayList<>()).add(subscription);
      }
    }
    ready.forEach((shard, subscriptions) -> shard.execute(() -> deliver(subscriptions, frames)));
  }

  private void refreshMarkers(Map<RoomFeed, OpenedRoom> opened) {
    Instant now = clock.instant();
    Map<LargeRoomMarkers, RoomId> unloaded = new HashMap<>();
    opened.forEach(
        (feed, state) -> {
          LargeRoomMarkers known = feed.markers();
          if (!state.isLarge()) {
            feed.setMarkers(null);
          } else if (known == null
              || !known.refresh(
                  state, now, users -> rooms.findCurrentReadMarkers(feed.roomId(), users))) {
            LargeRoomMarkers markers = new LargeRoomMarkers(state, now);
            feed.setMarkers(markers);
            unloaded.put(markers, feed.roomId());
          }
        });
    if (!unloaded.isEmpty()) {
      Map<RoomId, List<ReadMarker>> stored = rooms.findHighestReadMarkers(unloaded.values());
      unloaded.forEach((markers, room) -> markers.load(stored.getOrDefault(room, List.of())));
    }
  }

  private static byte[] encode(RoomFeed feed, OpenedRoom state) {
    LargeRoomMarkers markers = feed.markers();
    return ServerFrames.head(
        feed.roomId(), state.versions(), markers == null ? state.readMarkers() : markers.highest());
  }

  /** Runs on the event loop. Skips the subscriptions that have ended since the request. */
  private static void deliver(List<RoomSubscription> subscriptions, Map<RoomFeed, byte[]> frames) {
    for (RoomSubscription subscription : subscriptions) {
      RoomConnection connection = subscription.connection();
      if (connection.subscriptions().find(subscription.feed().roomId()) == subscription) {
        connection.shard().sendDeferredChanges(subscription);
        connection.send(Objects.requireNonNull(frames.get(subscription.feed())));
      }
    }
  }
}
