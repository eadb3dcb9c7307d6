-- Files whose thumbnails must be generated again. There is no foreign key, because forwarded copies can outlive the upload.
CREATE TABLE thumbnail_jobs (
  blob_id   bigint      PRIMARY KEY,
  attempts  integer     NOT NULL DEFAULT 0,
  queued_at timestamptz NOT NULL,
  due_at    timestamptz NOT NULL
);
