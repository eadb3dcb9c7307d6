-- Finds the placeholders of streamed answers, so that abandoned ones are ended, also after a crash.
CREATE INDEX message_changes_streaming ON message_changes (room_id, seq) WHERE extras -> 'streaming' IS NOT NULL;
