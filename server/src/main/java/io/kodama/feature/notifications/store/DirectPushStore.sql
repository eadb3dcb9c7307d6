-- name: enqueue_direct_push
-- A reminder waits for the end of a pause. A test does not.
INSERT INTO direct_pushes (user_id, device_id, room_id, seq, created_at, due_at)
SELECT user_id, device_id, :room_id::bigint, :seq::bigint, :now::timestamptz,
  greatest(:now::timestamptz, (SELECT paused_until FROM notification_options WHERE user_id = :user_id AND :room_id::bigint IS NOT NULL))
FROM push_devices WHERE user_id = :user_id
RETURNING push_id

-- name: has_due_direct_push
SELECT FROM direct_pushes WHERE due_at <= :now ORDER BY due_at LIMIT 1

-- name: lease_direct_pushes
-- Finishes those whose device or membership is gone, without returning them. A ring turns into a stop when it expires or the
-- membership ends. A stop is wanted only if the ring may have been sent.
WITH due AS (
  SELECT p.push_id, d.kind, d.address, d.public_key, d.secret, d.language, d.payload, c.stop_reason,
    d.kind IS NOT NULL AND CASE WHEN c.stop_reason IS NULL THEN a.has_access ELSE p.attempts > 0 OR p.is_leased END AS is_wanted
  FROM direct_pushes p LEFT JOIN push_devices d ON d.user_id = p.user_id AND d.device_id = p.device_id
  CROSS JOIN LATERAL (SELECT p.room_id IS NULL OR EXISTS (
    SELECT FROM room_members m WHERE m.room_id = p.room_id AND m.user_id = p.user_id AND m.left_at IS NULL) AS has_access) a
  CROSS JOIN LATERAL (SELECT coalesce(p.stop_reason,
    CASE WHEN p.call_id IS NOT NULL AND (p.created_at <= :ring_cutoff OR NOT a.has_access) THEN 'missed' END) AS stop_reason) c
  WHERE p.due_at <= :now ORDER BY p.due_at LIMIT :limit FOR UPDATE OF p SKIP LOCKED
), leased AS (
  UPDATE direct_pushes p
  SET due_at = CASE WHEN due.is_wanted THEN :until::timestamptz END, is_leased = due.is_wanted, stop_reason = due.stop_reason
  FROM due WHERE p.push_id = due.push_id
  RETURNING due.*, p.user_id, p.device_id, p.room_id, p.seq, p.created_at, p.attempts, p.call_id, p.caller_id, p.notice
)
SELECT push_id, user_id, device_id, kind, address, public_key, secret, language, payload, room_id, seq, created_at, attempts, notice,
  call_id, (SELECT display_name FROM users u WHERE u.user_id = l.caller_id),
  (SELECT name FROM rooms r WHERE r.room_id = l.room_id AND r.room_type <> 'direct'), stop_reason
FROM leased l WHERE is_wanted

-- name: release_direct_push
-- If a ring was stopped while it was in flight, its stop is due at once.
UPDATE direct_pushes SET due_at = CASE WHEN :is_ring AND stop_reason IS NOT NULL THEN created_at ELSE :retry_at::timestamptz END,
  is_leased = false, attempts = attempts + 1, outcome = :outcome, detail = :detail
WHERE push_id = :push_id

-- name: delete_direct_push
DELETE FROM direct_pushes WHERE push_id = :push_id

-- name: find_direct_push_results
SELECT device_id, outcome, detail FROM direct_pushes WHERE push_id = ANY (:push_ids)

-- name: prune_direct_pushes
DELETE FROM direct_pushes WHERE due_at IS NULL AND created_at < :now::timestamptz - interval '1 minute'

-- name: get_backlog
SELECT count(*), min(created_at), min(due_at) FROM direct_pushes WHERE due_at IS NOT NULL
