CREATE TABLE search_replicas (
  instance    text PRIMARY KEY,
  state       text NOT NULL,
  acquired_at timestamptz NOT NULL DEFAULT now(),
  renewed_at  timestamptz NOT NULL DEFAULT now()
);

COMMENT ON TABLE search_replicas IS 'Leases of the API servers of a cluster that keep a search index. Owner: feature.search.';
COMMENT ON COLUMN search_replicas.state IS 'complete, building or failed.';
