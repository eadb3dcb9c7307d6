CREATE INDEX CONCURRENTLY IF NOT EXISTS message_changes_polls ON message_changes (room_id, seq) WHERE extras -> 'poll' IS NOT NULL;
