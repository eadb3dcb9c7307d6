-- The current database objects of feature.mailbox. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Hashes that recognize a posted email and the replies to it.
CREATE TABLE email_keys (
  room_id bigint NOT NULL,
  key uuid NOT NULL,
  -- The first message of the conversation.
  thread_seq bigint NOT NULL,
  CONSTRAINT email_keys_pkey PRIMARY KEY (room_id, key),
  CONSTRAINT email_keys_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);

-- The email addresses of incoming webhooks.
CREATE TABLE room_addresses (
  webhook_id bigint NOT NULL,
  -- The secret in mailbox+token@. Room admins can read it again, so it is not hashed.
  token text NOT NULL,
  alias text,
  -- When the address was created or got its alias. Older email that is already read is not posted.
  assigned_at timestamptz NOT NULL,
  -- The language of the notices in its messages.
  language text NOT NULL,
  CONSTRAINT room_addresses_pkey PRIMARY KEY (webhook_id),
  CONSTRAINT room_addresses_alias_key UNIQUE (alias),
  CONSTRAINT room_addresses_token_key UNIQUE (token),
  CONSTRAINT room_addresses_webhook_id_fkey FOREIGN KEY (webhook_id) REFERENCES webhooks(webhook_id) ON DELETE CASCADE
);
