-- The current database objects of feature.notes. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The last 50 versions of each shared note, always including the current one.
CREATE TABLE note_versions (
  number bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  room_id bigint NOT NULL,
  seq bigint NOT NULL,
  -- The revision of the message that has this text first. 0 for the text that was sent.
  rev bigint NOT NULL,
  -- The editor.
  user_id bigint NOT NULL,
  edited_at timestamptz NOT NULL,
  content text NOT NULL,
  CONSTRAINT note_versions_pkey PRIMARY KEY (number),
  CONSTRAINT note_versions_by_note UNIQUE (room_id, seq, rev),
  CONSTRAINT note_versions_room_id_fkey FOREIGN KEY (room_id) REFERENCES rooms(room_id) ON DELETE CASCADE
);
CREATE INDEX note_versions_by_user ON note_versions (user_id, number);
-- Trigger note_version_held: feature.compliance
