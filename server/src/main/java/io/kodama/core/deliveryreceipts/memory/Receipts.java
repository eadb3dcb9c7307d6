package io.kodama.core.deliveryreceipts.memory;

import io.kodama.model.DeviceId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A user's receipts for one room: an immutable list of the most recently active devices.
 *
 * @param highest in the first element, the highest sequence number of any device, including dropped
 *     ones
 * @param device null if unknown
 */
record Receipts(long highest, @Nullable DeviceId device, long seq, @Nullable Receipts next) {

  static final int MAX_DEVICES = 8;

  /** Returns these receipts with one more. */
  Receipts with(Receipts added) {
    return new Receipts(
        Math.max(highest, added.seq),
        added.device,
        Math.max(seqOf(added.device), added.seq),
        without(added.device, MAX_DEVICES - 1));
  }

  /** Returns 0 if the device has no receipt. */
  long seqOf(@Nullable DeviceId wanted) {
    if (Objects.equals(device, wanted)) {
      return seq;
    }
    return next == null ? 0 : next.seqOf(wanted);
  }

  private @Nullable Receipts without(@Nullable DeviceId removed, int limit) {
    if (limit == 0) {
      return null;
    }
    return Objects.equals(device, removed)
        ? next
        : new Receipts(
            highest, device, seq, next == null ? null : next.without(removed, limit - 1));
  }
}
