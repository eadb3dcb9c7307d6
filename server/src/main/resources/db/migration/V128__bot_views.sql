CREATE TABLE bot_views (
  view_id          bigint      PRIMARY KEY,
  bot_id           bigint      NOT NULL REFERENCES bots ON DELETE CASCADE,
  user_id          bigint      NOT NULL REFERENCES users ON DELETE CASCADE,
  root_id          bigint      NOT NULL,
  previous_id      bigint,
  position         bigint      GENERATED ALWAYS AS IDENTITY,
  tab_id           text,
  room_id          bigint,
  trigger_id       bigint      UNIQUE,
  external_id      text,
  version          bigint      NOT NULL DEFAULT 1,
  source           text,
  content          text,
  submitting_until timestamptz NOT NULL DEFAULT '-infinity',
  expires_at       timestamptz
);
CREATE UNIQUE INDEX bot_views_external_id ON bot_views (bot_id, external_id);
CREATE UNIQUE INDEX bot_views_home ON bot_views (bot_id, user_id) WHERE tab_id IS NULL;
CREATE INDEX bot_views_user ON bot_views (user_id);
CREATE INDEX bot_views_expiry ON bot_views (expires_at) WHERE expires_at IS NOT NULL;

COMMENT ON TABLE bot_views IS 'The modals and Home tabs of Slack bots, without the input of users. Owner: feature.slack.';
COMMENT ON COLUMN bot_views.root_id IS 'The first view of the modal''s stack.';
COMMENT ON COLUMN bot_views.position IS 'The order of opening, which IDs from different nodes do not guarantee.';
COMMENT ON COLUMN bot_views.tab_id IS 'The browser tab that shows the modal. Empty for a client that sent none, and null for a Home tab.';
COMMENT ON COLUMN bot_views.room_id IS 'The room in which the user opened the modal.';
COMMENT ON COLUMN bot_views.source IS 'The view in Slack''s JSON. Null once it is closed: the row then only prevents the reuse of its trigger.';
COMMENT ON COLUMN bot_views.content IS 'The labels and blocks that clients receive, as JSON.';
COMMENT ON COLUMN bot_views.submitting_until IS 'The end of the lease of a submission that the bot has not acknowledged.';
