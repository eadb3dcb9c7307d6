# docs/reference/schema.md explains the values.

notification_settings:
  erasure: deleted
  retention: none
  hold: omitted preferences
  archive: included. In `sign-ins.json`.
  export: omitted
  not_exported: Push devices, notification settings, keywords, muted rooms and the state of email delivery
  expiry: limited. One per user.

notification_options:
  erasure: deleted
  retention: none
  hold: omitted preferences
  archive: included. In `sign-ins.json`.
  export: omitted
  not_exported: Push devices, notification settings, keywords, muted rooms and the state of email delivery
  expiry: limited. One per user.

push_devices:
  erasure: deleted
  retention: none
  hold: omitted credentials
  archive: included. In `sign-ins.json`.
  export: omitted
  not_exported: Push devices, notification settings, keywords, muted rooms and the state of email delivery
  expiry: limited. 20 per user.

followers:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: follows rooms

push_notices:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job push-dispatch

direct_pushes:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job notification-cleanup

push_log:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job notification-cleanup. After 3 days.

notification_rule_history:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job notification-cleanup. After 3 days.

email_recipients:
  erasure: deleted
  retention: none
  hold: omitted preferences
  archive: included. In `sign-ins.json`.
  export: partial. Only the preference.
  not_exported: Push devices, notification settings, keywords, muted rooms and the state of email delivery
  expiry: limited. One per user.

missed_messages:
  erasure: deleted
  retention: none
  hold: omitted internal
  archive: omitted internal
  export: internal
  expiry: job missed-message-email

missed_message_checkpoints:
  erasure: none
  retention: none
  hold: none
  export: internal
  expiry: limited. One per room.
