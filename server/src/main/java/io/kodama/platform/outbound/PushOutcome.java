package io.kodama.platform.outbound;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What a service said to a notification. */
public sealed interface PushOutcome {

  /** The service has it, and shows it when it reaches the device. */
  record Accepted() implements PushOutcome {}

  /**
   * The device is not there any more, and never will be under this address unless it asks again.
   *
   * @param since when the service knew; what asked to be notified later is there. Null when it did
   *     not say, for now
   */
  record Gone(String why, @Nullable Instant since) implements PushOutcome {

    public Gone(String why) {
      this(why, null);
    }
  }

  /** The service will not take this one however often it is asked; others it may. */
  record Refused(String why) implements PushOutcome {}

  /**
   * The service takes nothing now.
   *
   * @param first the shortest wait before it is asked again; twice as long after each failure
   * @param retryAfter how long the service asked to be left alone; null when it did not say
   */
  record Later(String why, Duration first, @Nullable Duration retryAfter) implements PushOutcome {

    /** For services that say nothing of the first wait. */
    public static final Duration SOON = Duration.ofSeconds(3);

    public Later(String why, @Nullable Duration retryAfter) {
      this(why, SOON, retryAfter);
    }

    public Later withFirst(Duration wait) {
      return new Later(why, wait, retryAfter);
    }
  }

  /**
   * The device has had too many lately. The service is well, and others may be told.
   *
   * @param rest before this device is told anything again
   */
  record TooMany(String why, Duration rest) implements PushOutcome {}

  /**
   * The address belongs to another app, project or environment than this server is set up for.
   * Which of the two is wrong does not follow from the answer, so that the device is kept; this
   * notification is given up.
   *
   * @param remedy what an administrator can look at: one sentence, the same for all devices
   */
  record Foreign(String why, String remedy) implements PushOutcome {}

  /**
   * The service takes nothing from this server until somebody mends a setting; this notification
   * waits for that.
   *
   * @param remedy what an administrator has to do: one sentence, the same for all devices
   */
  record Misconfigured(String why, String remedy) implements PushOutcome {}
}
