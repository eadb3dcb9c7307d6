-- The summary of a call, like a poll, stays with its message until the message is deleted.
CREATE OR REPLACE FUNCTION has_sent_extras(extras jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE
RETURN coalesce(extras -> 'poll', extras -> 'confirmations', extras -> 'forwarded', extras -> 'call') IS NOT NULL;

-- A call has one row per device. The row is sent twice, to start and to stop the ringing, so its lease keeps the two in order.
ALTER TABLE direct_pushes
  ADD COLUMN call_id     bigint,
  ADD COLUMN caller_id   bigint,
  ADD COLUMN stop_reason text,                     -- 'answered', 'declined' or 'missed'; null while the call rings
  ADD COLUMN is_leased   boolean NOT NULL DEFAULT false;
CREATE UNIQUE INDEX direct_pushes_call ON direct_pushes (call_id, user_id, device_id) WHERE call_id IS NOT NULL;
