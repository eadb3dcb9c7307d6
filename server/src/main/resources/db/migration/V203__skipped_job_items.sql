ALTER TABLE job_attempts ADD COLUMN process text;
COMMENT ON TABLE job_attempts IS 'The failed attempts at items of background jobs, and the process of an attempt in progress. Owner: platform.jobs.';

CREATE TABLE job_processes (
  name       text        PRIMARY KEY,
  seen_at    timestamptz,
  crashed_at timestamptz
);
COMMENT ON TABLE job_processes IS 'The server processes that are running, or that ended without a shutdown. Owner: platform.jobs.';

CREATE TABLE job_skipped_items (
  job        text        NOT NULL,
  item       text        NOT NULL,
  effect     text        NOT NULL,
  skipped_at timestamptz NOT NULL,
  PRIMARY KEY (job, item)
);
COMMENT ON TABLE job_skipped_items IS 'The items that background jobs skipped after repeated failures. Owner: platform.jobs.';
