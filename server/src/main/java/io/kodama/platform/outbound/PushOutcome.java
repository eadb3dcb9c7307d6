package io.kodama.platform.outbound;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A push service's response to a notification. */
public sealed interface PushOutcome {

  /** The service accepted the notification and shows it when it reaches the device. */
  record Accepted() implements PushOutcome {}

  /**
   * The device's address is permanently invalid, unless the device registers again.
   *
   * @param since when the service detected this; a later registration is still valid. Null if not
   *     reported, which means now.
   */
  record Gone(String reason, @Nullable Instant since) implements PushOutcome {

    public Gone(String reason) {
      this(reason, null);
    }
  }

  /** The service permanently rejected this notification. It may accept others. */
  record Rejected(String reason) implements PushOutcome {}

  /**
   * The service is temporarily unavailable.
   *
   * @param first the minimum delay before the first retry; it doubles after each failure
   * @param retryAfter the delay that the service requested; null if none
   */
  record RetryLater(String reason, Duration first, @Nullable Duration retryAfter)
      implements PushOutcome {

    /** The initial delay for services that specify none. */
    public static final Duration DEFAULT_INITIAL_DELAY = Duration.ofSeconds(3);

    public RetryLater(String reason, @Nullable Duration retryAfter) {
      this(reason, DEFAULT_INITIAL_DELAY, retryAfter);
    }

    public RetryLater withInitialDelay(Duration wait) {
      return new RetryLater(reason, wait, retryAfter);
    }
  }

  /**
   * The service is rate-limiting this device. Other devices are unaffected.
   *
   * @param rest the delay before this device is notified again
   */
  record DeviceRateLimited(String reason, Duration rest) implements PushOutcome {}

  /**
   * The address belongs to a different app, project or environment than this server is configured
   * for. The response does not show which side is wrong, so the device is kept and this
   * notification is dropped.
   *
   * @param remedy what an administrator should check: one sentence, the same for all devices
   */
  record AddressMismatch(String reason, String remedy) implements PushOutcome {}

  /**
   * The service rejects all requests from this server until a setting is fixed. This notification
   * waits until then.
   *
   * @param remedy what an administrator must do: one sentence, the same for all devices
   */
  record Misconfigured(String reason, String remedy) implements PushOutcome {}
}
