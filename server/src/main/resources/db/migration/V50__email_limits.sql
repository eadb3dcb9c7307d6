-- Recent emails that count against a per-user limit. A user's expired rows are deleted when that limit is next checked.
CREATE TABLE email_usage (
  user_id    bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  kind       text        NOT NULL CHECK (kind IN ('invite', 'reset')), -- invitations sent by the user, resets sent to the user
  expires_at timestamptz NOT NULL                                      -- when the email stops counting
);
CREATE INDEX email_usage_user ON email_usage (user_id, kind, expires_at);
