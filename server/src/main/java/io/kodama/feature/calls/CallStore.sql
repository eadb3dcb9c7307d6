-- name: has_calls
SELECT 1 FROM calls LIMIT 1

-- name: list_calls
-- A null :room_id means all rooms.
SELECT call_id, room_id, version, active_at IS NOT NULL AS active, ringing_ids, meeting_url,
  ARRAY(SELECT session_id FROM call_participants WHERE call_id = c.call_id ORDER BY position) AS session_ids,
  ARRAY(SELECT user_id FROM call_participants WHERE call_id = c.call_id ORDER BY position) AS user_ids,
  ARRAY(SELECT id FROM unnest(declined_ids) id WHERE id <> ALL (user_ids)) AS declined_ids
FROM calls c WHERE ended_at IS NULL AND room_id BETWEEN coalesce(:room_id::bigint, 0) AND coalesce(:room_id::bigint, 9223372036854775807)

-- name: renew_participants
-- A locked row is being renewed or removed by another transaction.
UPDATE call_participants SET seen_at = now() WHERE (call_id, user_id, device_id) IN (
  SELECT call_id, user_id, device_id FROM call_participants WHERE session_id = ANY (:session_ids::text[]) FOR UPDATE SKIP LOCKED)

-- name: list_outdated_calls
-- A null :room_id means all rooms. No participant can stay in a room that is deleted, archived or blocked.
WITH checked AS MATERIALIZED (
  SELECT c.room_id,
    ARRAY(SELECT p.session_id FROM call_participants p WHERE p.call_id = c.call_id AND NOT EXISTS (
      SELECT FROM room_members m JOIN rooms r ON r.room_id = m.room_id JOIN users u ON u.user_id = m.user_id
      WHERE m.room_id = c.room_id AND m.user_id = p.user_id AND m.left_at IS NULL AND m.joined_at = p.member_since
        AND NOT u.deactivated AND r.archived_at IS NULL AND is_blocked_pair(r.direct_low, r.direct_high) IS NOT TRUE)) AS unauthorized,
    ARRAY(SELECT p.session_id FROM call_participants p
      WHERE p.call_id = c.call_id AND p.seen_at < now() - :timeout_s * interval '1 s') AS disconnected,
    ARRAY(SELECT id FROM unnest(c.ringing_ids) id
      WHERE c.started_at < now() - :ring_s * interval '1 s'
        OR (SELECT left_at FROM room_members WHERE room_id = c.room_id AND user_id = id) IS NOT NULL
        OR EXISTS (SELECT FROM user_blocks WHERE user_id = id AND blocked_id = c.starter_id)) AS silenced
  FROM calls c WHERE c.ended_at IS NULL AND c.room_id BETWEEN coalesce(:room_id::bigint, 0) AND coalesce(:room_id::bigint, 9223372036854775807)
)
SELECT room_id, unauthorized, disconnected, silenced FROM checked WHERE unauthorized <> '{}' OR disconnected <> '{}' OR silenced <> '{}'

-- name: list_ended_calls
-- A null :room_id means all rooms. A posted call is listed again when any concurrent removal of its starter has committed.
SELECT call_id, room_id, starter_id, client_id, greatest(0, extract(epoch FROM ended_at - active_at))::bigint AS duration_s, user_ids,
  posted_at IS NOT NULL AS posted,
  (SELECT left_at FROM room_members WHERE room_id = c.room_id AND user_id = c.starter_id) IS NOT NULL AS starter_left
FROM calls c WHERE ended_at IS NOT NULL AND (posted_at IS NULL OR posted_at < now() - interval '1 minute')
  AND (:room_id::bigint IS NULL OR room_id = :room_id) ORDER BY ended_at LIMIT :limit

-- name: mark_posted
UPDATE calls SET posted_at = now() WHERE call_id = :call_id

-- name: delete_call
DELETE FROM calls WHERE call_id = :call_id

-- name: get_backlog
SELECT count(*), min(ended_at), min(ended_at) FROM calls WHERE ended_at IS NOT NULL
