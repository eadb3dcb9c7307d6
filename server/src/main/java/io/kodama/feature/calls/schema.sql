-- The current database objects of feature.calls. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The devices in each call.
CREATE TABLE call_participants (
  call_id bigint NOT NULL,
  user_id bigint NOT NULL,
  device_id text NOT NULL,
  session_id text NOT NULL,
  -- The call's version when the device joined.
  "position" bigint NOT NULL,
  member_since timestamptz NOT NULL,
  seen_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT call_participants_pkey PRIMARY KEY (call_id, user_id, device_id),
  CONSTRAINT call_participants_call_id_fkey FOREIGN KEY (call_id) REFERENCES calls(call_id) ON DELETE CASCADE
) WITH (fillfactor=50);
CREATE INDEX call_participants_session ON call_participants (session_id);

-- Running calls, and ended ones until their message is posted.
CREATE TABLE calls (
  call_id bigint NOT NULL,
  room_id bigint NOT NULL,
  version bigint NOT NULL DEFAULT 0,
  starter_id bigint NOT NULL,
  user_ids bigint[] NOT NULL,
  ringing_ids bigint[] NOT NULL,
  meeting_url text,
  client_id uuid NOT NULL DEFAULT gen_random_uuid(),
  started_at timestamptz NOT NULL DEFAULT now(),
  -- When a second user joined. In a channel, the start.
  active_at timestamptz,
  ended_at timestamptz,
  posted_at timestamptz,
  -- The users who declined, including those who joined later.
  declined_ids bigint[] NOT NULL DEFAULT '{}'::bigint[],
  CONSTRAINT calls_pkey PRIMARY KEY (call_id)
);
CREATE UNIQUE INDEX calls_current ON calls (room_id) WHERE ended_at IS NULL;
-- Trigger log_calls: feature.calls

-- Logs the topic calls. Purpose: change signal.
CREATE TRIGGER log_calls AFTER INSERT OR DELETE OR UPDATE ON calls
  FOR EACH ROW
  EXECUTE FUNCTION log_change('calls');
