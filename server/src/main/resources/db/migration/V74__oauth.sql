-- OAuth for MCP. A grant is a row of assistant_tokens, so every release lists and revokes it like an MCP token. Its hash is
-- that of the authorization code, which lacks the prefix of an MCP token and is therefore never accepted as one.
ALTER TABLE assistant_tokens
  ADD COLUMN scope        text NOT NULL DEFAULT 'write',
  ADD COLUMN redirect_uri text;                      -- null unless it is a grant

-- Dynamically registered clients.
CREATE TABLE oauth_clients (
  client_id     text        PRIMARY KEY,
  name          text        NOT NULL,
  redirect_uris text[]      NOT NULL,
  secret_hash   text,                                -- null for a public client
  expires_at    timestamptz NOT NULL
);
CREATE INDEX oauth_clients_expiry ON oauth_clients (expires_at);

CREATE TABLE oauth_grants (
  token_id       bigint  PRIMARY KEY REFERENCES assistant_tokens ON DELETE CASCADE,
  client_id      text    NOT NULL,                   -- a registered client, or the URL of a metadata document
  code_challenge text    NOT NULL,
  not_after      timestamptz,                        -- the expiry of the issued token that approved it
  family_hash    text    UNIQUE,                     -- the part that its refresh tokens share; null until the code is used
  generation     bigint  NOT NULL DEFAULT 0,         -- the number of rotations
  rotated_at     timestamptz,
  retries        integer NOT NULL DEFAULT 0          -- repetitions of the last rotation
);
CREATE INDEX oauth_grants_client ON oauth_grants (client_id);

-- The tokens of a grant's last two generations.
CREATE TABLE oauth_tokens (
  access_hash       text        PRIMARY KEY,
  refresh_hash      text        NOT NULL,
  token_id          bigint      NOT NULL REFERENCES oauth_grants ON DELETE CASCADE,
  generation        bigint      NOT NULL,
  scope             text        NOT NULL,
  access_expires_at timestamptz NOT NULL
);
CREATE INDEX oauth_tokens_grant ON oauth_tokens (token_id);
