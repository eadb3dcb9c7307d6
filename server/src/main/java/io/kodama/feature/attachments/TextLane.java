package io.kodama.feature.attachments;

import java.time.Duration;

/**
 * The queues of text extraction. Each has its own job, so that no new file waits for a slow one.
 */
enum TextLane {
  /** The first attempt, newest file first. Tests on busy machines raise its timeout. */
  NEW_FILES(Long.getLong("kodama.test.preview-seconds", 5)),

  RETRIES(60),

  /** Files that the parsers of an earlier release have read, while no new file is waiting. */
  OUTDATED_FILES(60);

  private final long timeoutSeconds;

  TextLane(long timeoutSeconds) {
    this.timeoutSeconds = timeoutSeconds;
  }

  /** Returns how long a worker process may read one file. */
  Duration timeout() {
    return Duration.ofSeconds(timeoutSeconds);
  }
}
