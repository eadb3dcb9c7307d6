-- name: lock_mention_rooms
-- Serializes the writes with edits and deletions. The commit does not wait for the disk, so that senders do not wait for the lock.
-- The caller's checkpoint follows and flushes it.
SELECT set_config('synchronous_commit', 'off', true) FROM rooms WHERE room_id = ANY (:room_ids) ORDER BY room_id FOR NO KEY UPDATE

-- name: add_keyword_mentions
-- The position of the room's next message keeps a mention unread after an edit, or if the floor has passed its unread message.
WITH flagged AS (UPDATE rooms SET has_details = true WHERE room_id = ANY (:room_ids) AND NOT has_details)
INSERT INTO mentions AS n (room_id, seq, user_id, message_id, author_id, rev, sent_at, position, via_keyword)
SELECT d.*, CASE WHEN d.rev IS NOT NULL OR d.seq > m.read_seq AND d.seq <= m.mention_floor THEN r.last_seq + 1 END, true
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :user_ids::bigint[], :message_ids::bigint[], :author_ids::bigint[], :revs::bigint[],
  :times::timestamptz[])
  AS d (room_id, seq, user_id, message_id, author_id, rev, sent_at)
JOIN rooms r ON r.room_id = d.room_id
JOIN room_members m ON m.room_id = d.room_id AND m.user_id = d.user_id AND m.left_at IS NULL
WHERE d.seq > r.expired_seq AND NOT EXISTS (SELECT FROM message_changes WHERE room_id = d.room_id AND seq = d.seq AND deleted)
ON CONFLICT (room_id, seq, user_id) DO UPDATE
SET via_keyword = true, is_on = true, position = CASE WHEN n.is_on THEN n.position ELSE excluded.position END

-- name: remove_keyword_mentions
-- The mention stays if the message names the user or one of the user's groups.
UPDATE mentions n SET via_keyword = false, is_on = d.is_named OR (cardinality(n.via_groups) > 0) IS TRUE
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :user_ids::bigint[], :named::boolean[]) AS d (room_id, seq, user_id, is_named)
WHERE n.room_id = d.room_id AND n.seq = d.seq AND n.user_id = d.user_id
