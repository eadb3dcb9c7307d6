-- The current database objects of platform.jobs. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The failed attempts at items of background jobs, and the process of an attempt in progress.
CREATE TABLE job_attempts (
  job text NOT NULL,
  item text NOT NULL,
  attempts integer NOT NULL DEFAULT 1,
  started_at timestamptz NOT NULL DEFAULT now(),
  process text,
  CONSTRAINT job_attempts_pkey PRIMARY KEY (job, item)
);

-- The process that runs each cluster-wide job.
CREATE TABLE job_leases (
  job text NOT NULL,
  holder uuid NOT NULL,
  expires_at timestamptz NOT NULL,
  CONSTRAINT job_leases_pkey PRIMARY KEY (job)
);

-- The server processes that are running, or that ended without a shutdown.
CREATE TABLE job_processes (
  name text NOT NULL,
  seen_at timestamptz,
  crashed_at timestamptz,
  CONSTRAINT job_processes_pkey PRIMARY KEY (name)
);

-- The items that background jobs skipped after repeated failures.
CREATE TABLE job_skipped_items (
  job text NOT NULL,
  item text NOT NULL,
  effect text NOT NULL,
  skipped_at timestamptz NOT NULL,
  CONSTRAINT job_skipped_items_pkey PRIMARY KEY (job, item)
);
