-- A row lasts from the start of a call until its message is posted. It has no foreign key to its room: the call of a deleted
-- room ends like any other, so that the gateways are notified.
CREATE TABLE calls (
  call_id     bigint      PRIMARY KEY,
  room_id     bigint      NOT NULL,
  version     bigint      NOT NULL DEFAULT 0,    -- incremented by each change that clients see
  starter_id  bigint      NOT NULL,
  user_ids    bigint[]    NOT NULL,              -- all users who have joined, in order
  ringing_ids bigint[]    NOT NULL,              -- the users whose devices ring
  meeting_url text,                              -- null for a WebRTC call
  client_id   uuid        NOT NULL DEFAULT gen_random_uuid(), -- of the message at the end
  started_at  timestamptz NOT NULL DEFAULT now(),
  active_at   timestamptz,                       -- when a second user joined; in a channel, the start
  ended_at    timestamptz,
  posted_at   timestamptz                        -- when the ingest log confirmed the message
);
CREATE UNIQUE INDEX calls_current ON calls (room_id) WHERE ended_at IS NULL;

CREATE TABLE call_participants (
  call_id      bigint      NOT NULL REFERENCES calls ON DELETE CASCADE,
  user_id      bigint      NOT NULL,
  device_id    text        NOT NULL,
  session_id   text        NOT NULL,
  position     bigint      NOT NULL,               -- the call's version when the device joined
  member_since timestamptz NOT NULL,               -- room_members.joined_at, which changes if the user is removed and added again
  seen_at      timestamptz NOT NULL DEFAULT now(), -- renewed by the gateway while the connection is open
  PRIMARY KEY (call_id, user_id, device_id)
) WITH (fillfactor = 50);
CREATE INDEX call_participants_session ON call_participants (session_id);

ALTER TABLE team_settings ADD COLUMN meeting_url_template text;
