package io.kodama.platform.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Notifications. The same for all processes of a cluster: the API says what the others do.
 *
 * @param patience how long a live device has to say that it has a message
 * @param pause shortest time between two notifications of one room on one device
 * @param expiry after which a message is not worth a notification any more
 * @param contact a {@code mailto:} or {@code https:} URL at which push services reach the operator
 * @param networks addresses that are not public and may be called all the same when a browser names
 *     them
 */
public record PushConfig(
    Duration patience,
    Duration pause,
    Duration expiry,
    Contents contents,
    String contact,
    List<Network> networks,
    Optional<Fcm> fcm,
    Optional<Apns> apns,
    Optional<Webhook> webhook,
    boolean log) {

  /** Which notifications say what was written, and not only who wrote. */
  public enum Contents {
    NONE,
    /** Those that only the device can read. */
    ENCRYPTED,
    ALL
  }

  /**
   * Firebase Cloud Messaging.
   *
   * @param keyFile of a service account, as Google gives it out
   * @param url of the service
   */
  public record Fcm(Path keyFile, String url) {}

  /**
   * Apple's service.
   *
   * @param keyFile a {@code .p8} file
   * @param topic the app's bundle id
   */
  public record Apns(Path keyFile, String keyId, String teamId, String topic, String url) {}

  /** A server of the operator's. */
  public record Webhook(String url, String secret) {

    /** Without the secret. */
    @Override
    public String toString() {
      return "Webhook[url=" + url + "]";
    }
  }
}
