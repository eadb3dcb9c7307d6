package io.kodama.feature.notifications;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.MemberCursor;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Pages through the members who have neither read nor received the newest message of their room.
 * Connected members confirm a message at once, so their devices and settings need not be loaded.
 * Not thread-safe; blocks.
 */
final class UndeliveredMembers {

  /** The members that one page examines, divided among the unfinished rooms. */
  static final int PAGE_SIZE = 4_000;

  /** The store finds further members of a large room more cheaply if few have a device. */
  private static final int MAX_FIRST_MEMBERS = 200;

  record Page(Map<RoomId, List<UserId>> members, DeliveredSeqs delivered) {}

  private final PendingNotificationStore store;
  private final DeliveryReceipts receipts;
  private List<MemberCursor> unfinished;
  private int maxLimit = MAX_FIRST_MEMBERS;

  UndeliveredMembers(
      PendingNotificationStore store, DeliveryReceipts receipts, Map<RoomId, Long> newestSeqs) {
    this.store = store;
    this.receipts = receipts;
    this.unfinished =
        newestSeqs.entrySet().stream()
            .map(room -> new MemberCursor(room.getKey(), room.getValue(), 0))
            .toList();
  }

  boolean hasNext() {
    return !unfinished.isEmpty();
  }

  Page next() throws InterruptedException {
    int limit = Math.min(maxLimit, Math.ceilDiv(PAGE_SIZE, unfinished.size()));
    maxLimit = PAGE_SIZE;
    Map<RoomId, List<UserId>> unread = store.listUnreadMembers(unfinished, limit);
    DeliveredSeqs delivered = DeliveredSeqs.read(receipts, unread);
    Map<RoomId, List<UserId>> undelivered = new HashMap<>();
    List<MemberCursor> following = new ArrayList<>();
    for (MemberCursor cursor : unfinished) {
      RoomId room = cursor.roomId();
      List<UserId> users = unread.getOrDefault(room, List.of());
      undelivered.put(
          room,
          users.stream().filter(user -> delivered.shownTo(room, user) < cursor.seq()).toList());
      if (users.size() == limit) {
        following.add(new MemberCursor(room, cursor.seq(), Collections.max(users).value()));
      }
    }
    unfinished = following;
    return new Page(undelivered, delivered);
  }
}
