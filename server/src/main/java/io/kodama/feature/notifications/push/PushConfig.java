package io.kodama.feature.notifications.push;

import io.kodama.model.PushKind;
import io.kodama.platform.config.IpNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Push notifications. Must be the same on all nodes of a cluster, because the API advertises what
 * the other nodes support.
 *
 * @param ackTimeout how long a connected device has to acknowledge a message
 * @param pause the minimum interval between two notifications for one room on one device
 * @param expiry the age after which a message no longer causes a notification
 * @param contact a {@code mailto:} or {@code https:} URL at which push services can reach the
 *     operator
 * @param networks private networks that the server may call even though a client supplied the URL
 */
public record PushConfig(
    Duration ackTimeout,
    Duration pause,
    Duration expiry,
    Contents contents,
    String contact,
    List<IpNetwork> networks,
    Optional<Fcm> fcm,
    Optional<Apns> apns,
    Optional<Webhook> webhook,
    boolean log) {

  /** Returns whether message text may be sent through a push service. */
  public boolean includesContent(PushKind kind) {
    return switch (contents) {
      case NONE -> false;
      case ENCRYPTED -> kind == PushKind.WEBPUSH;
      case ALL -> true;
    };
  }

  /** Which notifications include the message text in addition to the sender. */
  public enum Contents {
    NONE,
    /** Only those that are encrypted for the device. */
    ENCRYPTED,
    ALL
  }

  /**
   * Firebase Cloud Messaging.
   *
   * @param keyFile the service account key from Google
   * @param url the service URL
   */
  public record Fcm(Path keyFile, String url) {}

  /**
   * Apple Push Notification service.
   *
   * @param keyFile a {@code .p8} file
   * @param topic the app's bundle id
   */
  public record Apns(Path keyFile, String keyId, String teamId, String topic, String url) {}

  /** A push relay run by the operator. */
  public record Webhook(String url, String secret) {

    /** Omits the secret. */
    @Override
    public String toString() {
      return "Webhook[url=" + url + "]";
    }
  }
}
