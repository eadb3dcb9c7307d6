package io.kodama.feature.notifications.diagnostics;

/**
 * The result of notifying a user of a message. docs/admin/troubleshooting.md explains each value.
 * If devices differ, the first constant applies.
 */
enum DeliveryStatus {
  SENT,
  FAILED,
  PENDING,
  QUIET_HOURS,
  CANCELLED,
  EXPIRED,
  SHOWN,
  READ,
  NO_DEVICE,
  OWN_MESSAGE,
  NOT_MEMBER,
  IMPORTED,
  SILENT,
  DELETED,
  BLOCKED,
  MUTED,
  ROOM_OFF,
  NOTIFICATIONS_OFF,
  MENTIONS_ONLY,
  THREAD_NOT_FOLLOWED,
  TOO_OLD,
  UNKNOWN
}
