package io.kodama.model;

/** How a notification reaches a device; the wire form is the name in lower case. */
public enum PushKind {
  /** A browser, through the push service that it names (RFC 8030). */
  WEBPUSH,
  /** Firebase Cloud Messaging: Android. */
  FCM,
  /** Apple Push Notification service. */
  APNS,
  /** A server of the operator's, which passes it on to whatever else there is. */
  WEBHOOK,
  /** Only the server's log, for development. */
  LOG
}
