CREATE INDEX CONCURRENTLY IF NOT EXISTS scheduled_messages_series ON scheduled_messages (room_id, scheduled_id) WHERE body -> 'repeat' IS NOT NULL;
CREATE INDEX CONCURRENTLY IF NOT EXISTS scheduled_messages_occurrences ON scheduled_messages (series_id) WHERE series_id IS NOT NULL AND body IS NOT NULL;
