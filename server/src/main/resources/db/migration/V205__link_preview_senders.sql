ALTER TABLE link_preview_jobs ADD COLUMN sender_bucket smallint;
COMMENT ON COLUMN link_preview_jobs.sender_bucket IS 'A short hash of the sender, by which jobs share the download slots. Null if 0.5.0 queued the job.';
