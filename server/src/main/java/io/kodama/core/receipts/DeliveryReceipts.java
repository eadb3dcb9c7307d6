package io.kodama.core.receipts;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Any thread; no call blocks. */
public interface DeliveryReceipts {

  /** How long a receipt is kept at least: longer than any pause before a notification. */
  Duration KEPT = Duration.ofMinutes(15);

  /** A device of the user has the room's messages up to one. Never moves back. */
  void delivered(RoomId room, UserId user, long seq);

  /**
   * Up to which message each of the users has a room, in the order asked; 0 where nothing is known.
   * One round trip for all rooms. Completes exceptionally when the keeper is away.
   */
  CompletionStage<Map<RoomId, List<Long>>> delivered(Map<RoomId, List<UserId>> members);
}
