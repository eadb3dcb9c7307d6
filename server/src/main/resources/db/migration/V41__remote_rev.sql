-- No message that went to the remote store (V40) had a greater rev: changes after it are all here. By itself, as V39 is.
ALTER TABLE rooms ADD COLUMN remote_rev bigint NOT NULL DEFAULT 0;
