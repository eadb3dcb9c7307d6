CREATE TABLE job_leases (
  job        text        PRIMARY KEY,
  holder     uuid        NOT NULL,
  expires_at timestamptz NOT NULL
);
COMMENT ON TABLE job_leases IS 'The process that runs each cluster-wide job. Owner: platform.jobs.';
