CREATE INDEX CONCURRENTLY IF NOT EXISTS listeners_due ON listeners (due_at);
