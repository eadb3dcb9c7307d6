CREATE INDEX CONCURRENTLY IF NOT EXISTS refresh_families_by_provider_session ON refresh_families USING hash (provider_session_id)
  WHERE provider_session_id IS NOT NULL;
