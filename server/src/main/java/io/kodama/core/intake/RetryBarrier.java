package io.kodama.core.intake;

import java.time.Duration;
import java.util.UUID;

/**
 * A room's earliest temporary rejection on a connection. Later messages are rejected too, until the
 * author has sent this one again or has received its error. Not thread-safe.
 */
final class RetryBarrier {

  /** Applies only to a client that neither sends receipts nor retries. */
  private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(30);

  /** The rejected message's position among those of the connection. */
  final long ordinal;

  private final UUID clientId;
  private final long startNanos = System.nanoTime();
  private long receipt = Long.MAX_VALUE;
  private boolean isConfirmed;

  RetryBarrier(UUID clientId, long ordinal) {
    this.clientId = clientId;
    this.ordinal = ordinal;
  }

  boolean isFor(UUID message) {
    return clientId.equals(message);
  }

  /** Sets the number of the receipt by which the author confirms the error. */
  void awaitReceipt(long number) {
    receipt = number;
  }

  void onReceipt(long confirmed) {
    isConfirmed |= confirmed >= receipt;
  }

  boolean isKnownToAuthor() {
    return isConfirmed || System.nanoTime() - startNanos > RECEIPT_TIMEOUT.toNanos();
  }
}
