-- The unfinished attempts at an item of a job queue. A row that outlives its attempt means that the process crashed or the job threw.
CREATE TABLE job_attempts (
  job        text        NOT NULL,
  item       text        NOT NULL,
  attempts   integer     NOT NULL DEFAULT 1,
  started_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (job, item)
);

ALTER TABLE group_sync_queue ADD COLUMN queued_at timestamptz NOT NULL DEFAULT now();
