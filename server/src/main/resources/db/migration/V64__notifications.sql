-- Reminders and test notifications, one row per device. A test notification has no message.
CREATE TABLE direct_pushes (
  push_id    bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  user_id    bigint      NOT NULL,
  device_id  text        NOT NULL,
  room_id    bigint,
  seq        bigint,
  created_at timestamptz NOT NULL,
  due_at     timestamptz,                          -- null: finished
  attempts   integer     NOT NULL DEFAULT 0,
  outcome    text        NOT NULL DEFAULT 'pending',
  detail     text
);
CREATE INDEX direct_pushes_due ON direct_pushes (due_at) WHERE due_at IS NOT NULL;
