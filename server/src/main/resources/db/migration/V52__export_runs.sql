-- Server-wide exports that administrators started through the API. Any API server can serve the download and report its progress.
CREATE TABLE export_runs (
  export_id  bigint PRIMARY KEY,
  format     text        NOT NULL,
  state      text        NOT NULL CHECK (state IN ('running', 'done', 'failed')),
  claimed    boolean     NOT NULL,                 -- a download has started; the link works once
  rooms      integer     NOT NULL,                 -- written so far
  all_rooms  integer     NOT NULL,
  messages   bigint      NOT NULL,
  updated_at timestamptz NOT NULL
);

-- The previous version stores an export in import_runs as 'export FORMAT unclaimed rooms all_rooms messages'. Its rows stay.
INSERT INTO export_runs (export_id, format, state, claimed, rooms, all_rooms, messages, updated_at)
SELECT run_id, lower(split_part(told, ' ', 2)), state, split_part(told, ' ', 3) = 'false', split_part(told, ' ', 4)::integer,
  split_part(told, ' ', 5)::integer, split_part(told, ' ', 6)::bigint, updated_at
FROM import_runs WHERE told ~ '^export [A-Z]+ (true|false) \d+ \d+ \d+$';
