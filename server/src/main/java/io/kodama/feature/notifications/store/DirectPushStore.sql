-- name: enqueue_direct_push
INSERT INTO direct_pushes (user_id, device_id, room_id, seq, created_at, due_at)
SELECT user_id, device_id, :room_id::bigint, :seq::bigint, :now::timestamptz, :now::timestamptz FROM push_devices WHERE user_id = :user_id
RETURNING push_id

-- name: lease_direct_pushes
-- Finishes those whose device or membership is gone, without returning them.
WITH due AS (
  SELECT p.push_id, d.kind, d.address, d.public_key, d.secret, d.language, d.payload,
    d.kind IS NOT NULL AND (p.room_id IS NULL OR EXISTS (
      SELECT FROM room_members m WHERE m.room_id = p.room_id AND m.user_id = p.user_id AND m.left_at IS NULL)) AS is_wanted
  FROM direct_pushes p LEFT JOIN push_devices d ON d.user_id = p.user_id AND d.device_id = p.device_id
  WHERE p.due_at <= :now ORDER BY p.due_at LIMIT :limit FOR UPDATE OF p SKIP LOCKED
), leased AS (
  UPDATE direct_pushes p SET due_at = CASE WHEN due.is_wanted THEN :until::timestamptz END FROM due WHERE p.push_id = due.push_id
  RETURNING due.*, p.user_id, p.device_id, p.room_id, p.seq, p.created_at, p.attempts
)
SELECT push_id, user_id, device_id, kind, address, public_key, secret, language, payload, room_id, seq, created_at, attempts
FROM leased WHERE is_wanted

-- name: release_direct_push
UPDATE direct_pushes SET due_at = :retry_at, attempts = attempts + 1, outcome = :outcome, detail = :detail WHERE push_id = :push_id

-- name: delete_direct_push
DELETE FROM direct_pushes WHERE push_id = :push_id

-- name: find_direct_push_results
SELECT device_id, outcome, detail FROM direct_pushes WHERE push_id = ANY (:push_ids)

-- name: prune_direct_pushes
DELETE FROM direct_pushes WHERE due_at IS NULL AND created_at < :now::timestamptz - interval '1 minute'
