ALTER TABLE audit_log
  ADD COLUMN operation        text,                           -- the endpoint, Slack method or command; null for background work
  ADD COLUMN issuer_id        bigint,                         -- the administrator who issued the actor's token
  ADD COLUMN room_ids         bigint[] NOT NULL DEFAULT '{}', -- the affected rooms
  ADD COLUMN changes          jsonb,                          -- [{field, before, after}]
  ADD COLUMN repeats          integer  NOT NULL DEFAULT 0,    -- similar later actions that have no entry of their own
  ADD COLUMN last_repeated_at timestamptz;

ALTER TABLE team_settings ADD COLUMN audit_retention_days integer NOT NULL DEFAULT 0; -- 0: entries never expire
