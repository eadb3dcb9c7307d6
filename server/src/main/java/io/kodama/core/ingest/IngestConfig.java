package io.kodama.core.ingest;

import java.time.Duration;

/**
 * The ingest log.
 *
 * @param partitions the number of queues over which rooms are distributed; fixed once messages have
 *     been sent
 * @param windowDrafts the maximum number of drafts per partition that await a receipt in one
 *     process; further drafts are rejected as busy
 * @param windowBytes the same limit in bytes of encoded drafts
 * @param frameDrafts the maximum number of drafts in one frame
 * @param frameBytes the size at which a frame is closed
 * @param receiptTimeout the time after which a draft without a receipt is rejected as busy
 */
public record IngestConfig(
    int partitions,
    int windowDrafts,
    int windowBytes,
    int frameDrafts,
    int frameBytes,
    Duration receiptTimeout) {

  /**
   * Returns the load-shedding threshold. No new draft is accepted while another has waited this
   * long for its receipt, because it would time out, be retried and double the work. Limiting by
   * age makes the queue shorter as the store gets slower.
   */
  public Duration shedAfter() {
    return receiptTimeout.dividedBy(4);
  }
}
