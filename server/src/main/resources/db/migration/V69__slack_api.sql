-- What only the Slack-compatible API knows about a room. Most rooms have no row.
CREATE TABLE slack_channels (
  room_id      bigint  PRIMARY KEY REFERENCES rooms ON DELETE CASCADE,
  creator_id   bigint,                         -- the bot that created the room
  awaits_owner boolean NOT NULL DEFAULT false, -- no user that a bot invited has become its owner yet
  purpose      text    NOT NULL DEFAULT ''
);

-- Calls of Slack methods that Kodama does not support.
CREATE TABLE slack_unsupported_methods (
  user_id        bigint      NOT NULL REFERENCES bots ON DELETE CASCADE,
  method         text        NOT NULL,
  calls          bigint      NOT NULL,
  last_called_at timestamptz NOT NULL,
  PRIMARY KEY (user_id, method)
);
