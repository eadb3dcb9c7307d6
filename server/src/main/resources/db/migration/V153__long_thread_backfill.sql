-- The backfill and indexes for V152.

CALL backfill('long_threads', 'message_changes', 'replies IS NOT NULL', $$
  SELECT CASE WHEN replies[1] >= 32 THEN pack_replies(room_id, seq) END, detect_large_thread(room_id, seq)
  FROM message_changes WHERE ctid = ANY ($1)
$$);

-- The first entry of a run of thread replies is its last reply.
CREATE INDEX CONCURRENTLY IF NOT EXISTS message_changes_reply_runs ON message_changes (room_id, shown_seq, seq DESC) WHERE shown_seq IS NOT NULL;

-- Unread counts do not need the deleted thread replies.
CREATE INDEX CONCURRENTLY IF NOT EXISTS message_changes_deleted_in_room ON message_changes (room_id, seq) WHERE deleted AND skipped IS NULL;
DROP INDEX CONCURRENTLY IF EXISTS message_changes_deleted;
