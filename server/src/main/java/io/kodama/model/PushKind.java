package io.kodama.model;

/**
 * The channel by which a notification reaches a device. The wire form is the name in lower case.
 */
public enum PushKind {
  /** Web Push, through the push service that the browser specifies (RFC 8030). */
  WEBPUSH,
  /** Firebase Cloud Messaging, for Android. */
  FCM,
  /** Apple Push Notification service. */
  APNS,
  /** A server run by the operator, which forwards notifications to any other service. */
  WEBHOOK,
  /** Writes notifications to the server log, for development. */
  LOG
}
