CREATE TABLE room_addresses (
  webhook_id bigint PRIMARY KEY REFERENCES webhooks ON DELETE CASCADE,
  token text NOT NULL UNIQUE,
  alias text UNIQUE,
  assigned_at timestamptz NOT NULL,
  language text NOT NULL
);
COMMENT ON TABLE room_addresses IS 'The email addresses of incoming webhooks. Owner: feature.mailbox.';
COMMENT ON COLUMN room_addresses.token IS 'The secret in mailbox+token@. Room admins can read it again, so it is not hashed.';
COMMENT ON COLUMN room_addresses.assigned_at IS 'When the address was created or got its alias. Older email that is already read is not posted.';
COMMENT ON COLUMN room_addresses.language IS 'The language of the notices in its messages.';

CREATE TABLE email_keys (
  room_id bigint NOT NULL REFERENCES rooms ON DELETE CASCADE,
  key uuid NOT NULL,
  thread_seq bigint NOT NULL,
  PRIMARY KEY (room_id, key)
);
COMMENT ON TABLE email_keys IS 'Hashes that recognize a posted email and the replies to it. Owner: feature.mailbox.';
COMMENT ON COLUMN email_keys.thread_seq IS 'The first message of the conversation.';
