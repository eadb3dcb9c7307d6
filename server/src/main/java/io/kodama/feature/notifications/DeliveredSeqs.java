package io.kodama.feature.notifications;

import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.feature.notifications.store.NoticeStore.Member;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Up to which message people have rooms on some device, as far as is known. */
record DeliveredSeqs(Map<RoomId, Map<UserId, Long>> shown) {

  private static final Logger LOG = LoggerFactory.getLogger(DeliveredSeqs.class);
  private static final long PATIENCE_MILLIS = 3_000;

  /** Without an answer nothing is known: rather one notification too many than one too few. */
  static DeliveredSeqs read(DeliveryReceipts receipts, Map<RoomId, Set<UserId>> members)
      throws InterruptedException {
    if (members.isEmpty()) {
      return new DeliveredSeqs(Map.of());
    }
    Map<RoomId, List<UserId>> asked = new HashMap<>();
    members.forEach((room, users) -> asked.put(room, new ArrayList<>(users)));
    try {
      Map<RoomId, List<Long>> answer =
          receipts
              .delivered(asked)
              .toCompletableFuture()
              .get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
      Map<RoomId, Map<UserId, Long>> shown = new HashMap<>();
      answer.forEach(
          (room, seqs) -> {
            List<UserId> users = asked.getOrDefault(room, List.of());
            Map<UserId, Long> ofRoom = new HashMap<>();
            for (int i = 0; i < seqs.size(); i++) {
              ofRoom.put(users.get(i), seqs.get(i));
            }
            shown.put(room, ofRoom);
          });
      return new DeliveredSeqs(shown);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("it is not known what devices have shown: {}", e.toString());
      return new DeliveredSeqs(Map.of());
    }
  }

  /** What somebody has read, or some device has shown. */
  long upTo(RoomId room, UserId user, Member member) {
    return Math.max(member.readSeq(), shown.getOrDefault(room, Map.of()).getOrDefault(user, 0L));
  }
}
