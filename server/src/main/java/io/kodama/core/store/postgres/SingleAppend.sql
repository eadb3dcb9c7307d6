-- name: append_single_message
-- Stores a message and returns its seq. Does nothing if the room is locked or in slow mode, the sender is not a current member, or the
-- message exists. The subquery locks the newest version of the room. If that is newer than this statement's snapshot, the other
-- conditions may be outdated, and its ctid finds no row.
WITH advanced AS (
  UPDATE rooms SET last_seq = last_seq + 1, last_message_at = :accepted_at
  WHERE ctid = (SELECT ctid FROM rooms WHERE room_id = :room_id AND slow_mode_s = 0 FOR NO KEY UPDATE SKIP LOCKED)
    AND (SELECT left_at IS NULL FROM room_members WHERE room_id = :room_id AND user_id = :user_id)
    AND (SELECT seq FROM messages WHERE room_id = :room_id AND user_id = :user_id AND client_id = :client_id::uuid) IS NULL
  RETURNING last_seq
)
INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
SELECT :room_id, last_seq, :message_id, :user_id, :client_id::uuid, :type, :content, :accepted_at FROM advanced
RETURNING seq
