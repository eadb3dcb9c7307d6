-- name: lock_room_call
-- An advisory lock, because a call has no row before it starts, and the room's row lock would delay its messages.
SELECT pg_advisory_xact_lock(hashtext('calls'), hashint8(:room_id))

-- name: find_caller
SELECT m.joined_at, r.room_type = 'channel'
FROM room_members m JOIN rooms r ON r.room_id = m.room_id WHERE m.room_id = :room_id AND m.user_id = :user_id AND m.left_at IS NULL

-- name: insert_call
INSERT INTO calls (call_id, room_id, starter_id, user_ids, ringing_ids, meeting_url, active_at)
VALUES (:call_id, :room_id, :user_id, ARRAY[:user_id::bigint], :ringing_ids::bigint[], :meeting_url, CASE WHEN :active THEN now() END)

-- name: put_participant
-- Changes nothing if the call is full. A device that is in the call can always replace its session, and keeps its position.
INSERT INTO call_participants (call_id, user_id, device_id, session_id, position, member_since)
SELECT call_id, :user_id, :device_id, :session_id, version, :member_since FROM calls
WHERE call_id = :call_id AND (
  SELECT count(*) < :limit OR bool_or(user_id = :user_id AND device_id = :device_id) FROM call_participants WHERE call_id = :call_id)
ON CONFLICT (call_id, user_id, device_id) DO UPDATE SET session_id = excluded.session_id, seen_at = excluded.seen_at

-- name: record_answer
UPDATE calls SET user_ids = user_ids || :user_id::bigint, active_at = coalesce(active_at, now())
WHERE call_id = :call_id AND :user_id <> ALL (user_ids)

-- name: record_decline
UPDATE calls SET declined_ids = declined_ids || :user_id::bigint WHERE call_id = :call_id AND :user_id = ANY (ringing_ids)

-- name: remove_participants
-- Returns when the last of them was connected.
WITH removed AS (DELETE FROM call_participants WHERE call_id = :call_id AND session_id = ANY (:session_ids::text[]) RETURNING seen_at)
SELECT max(seen_at) FROM removed

-- name: stop_ringing
UPDATE calls SET ringing_ids = ARRAY(SELECT unnest(ringing_ids) EXCEPT SELECT unnest(:user_ids::bigint[])) WHERE call_id = :call_id

-- name: increment_version
UPDATE calls SET version = version + 1 WHERE call_id = :call_id

-- name: end_call
-- Returns whether the call was missed.
UPDATE calls SET ended_at = coalesce(:ended_at::timestamptz, now()) WHERE call_id = :call_id RETURNING cardinality(user_ids) = 1
