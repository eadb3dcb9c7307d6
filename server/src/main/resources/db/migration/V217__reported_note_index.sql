CREATE INDEX CONCURRENTLY IF NOT EXISTS reports_of_notes ON reports (note_edited_at) WHERE note_edited_at IS NOT NULL AND content IS NOT NULL;
