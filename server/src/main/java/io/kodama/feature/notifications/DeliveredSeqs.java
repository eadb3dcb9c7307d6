package io.kodama.feature.notifications;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.feature.notifications.store.PendingNotificationStore.Member;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The newest sequence number known to have been delivered to any device, per room and user. */
record DeliveredSeqs(Map<RoomId, Map<UserId, Long>> shown) {

  private static final Logger LOG = LoggerFactory.getLogger(DeliveredSeqs.class);
  private static final long TIMEOUT_MILLIS = 3_000;

  /**
   * Reads the delivery receipts. If they are unavailable, nothing counts as delivered: a redundant
   * notification is better than a missing one.
   */
  static DeliveredSeqs read(
      DeliveryReceipts receipts, Map<RoomId, ? extends Collection<UserId>> members)
      throws InterruptedException {
    if (members.isEmpty()) {
      return new DeliveredSeqs(Map.of());
    }
    Map<RoomId, List<UserId>> query = new HashMap<>();
    members.forEach((room, users) -> query.put(room, new ArrayList<>(users)));
    try {
      Map<RoomId, List<Long>> response =
          receipts
              .delivered(query)
              .toCompletableFuture()
              .get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      Map<RoomId, Map<UserId, Long>> shown = new HashMap<>();
      response.forEach(
          (room, seqs) -> {
            List<UserId> users = query.getOrDefault(room, List.of());
            Map<UserId, Long> ofRoom = new HashMap<>();
            for (int i = 0; i < seqs.size(); i++) {
              ofRoom.put(users.get(i), seqs.get(i));
            }
            shown.put(room, ofRoom);
          });
      return new DeliveredSeqs(shown);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Failed to look up which messages devices have displayed: {}", e.toString());
      return new DeliveredSeqs(Map.of());
    }
  }

  /**
   * Returns the newest sequence number that the user has read or that one of the user's devices has
   * shown.
   */
  long upTo(RoomId room, UserId user, Member member) {
    return Math.max(member.readSeq(), shownTo(room, user));
  }

  /** Returns the newest sequence number that one of the user's devices has shown, or 0. */
  long shownTo(RoomId room, UserId user) {
    return shown.getOrDefault(room, Map.of()).getOrDefault(user, 0L);
  }
}
