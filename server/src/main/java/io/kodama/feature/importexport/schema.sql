-- The current database objects of feature.importexport. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Progress of server exports.
CREATE TABLE export_runs (
  export_id bigint NOT NULL,
  format text NOT NULL,
  state text NOT NULL,
  -- Whether the single-use download has started.
  claimed boolean NOT NULL,
  rooms integer NOT NULL,
  all_rooms integer NOT NULL,
  messages bigint NOT NULL,
  updated_at timestamptz NOT NULL,
  CONSTRAINT export_runs_pkey PRIMARY KEY (export_id),
  CONSTRAINT export_runs_state_check CHECK (state = ANY (ARRAY['running'::text, 'done'::text, 'failed'::text]))
);

-- Progress and reports of imports.
CREATE TABLE import_runs (
  run_id bigint NOT NULL,
  state text NOT NULL,
  -- The progress, or the failure reason.
  told text NOT NULL,
  report text NOT NULL,
  updated_at timestamptz NOT NULL,
  -- A JSON object with the username that an administrator chose for each source ID. An empty one means a new account.
  user_mapping text,
  CONSTRAINT import_runs_pkey PRIMARY KEY (run_id),
  CONSTRAINT import_runs_state_check CHECK (state = ANY (ARRAY['running'::text, 'done'::text, 'failed'::text]))
);

-- The source IDs of imported users and rooms.
CREATE TABLE imported (
  kind text NOT NULL,
  external_id text NOT NULL,
  id bigint NOT NULL,
  -- False until the room's first import is complete.
  is_open boolean NOT NULL DEFAULT true,
  CONSTRAINT imported_pkey PRIMARY KEY (kind, external_id),
  CONSTRAINT imported_kind_check CHECK (kind = ANY (ARRAY['user'::text, 'room'::text, 'access'::text])) NOT VALID
);
CREATE INDEX imported_rooms ON imported (id) WHERE kind = 'room'::text;

-- The source IDs of imported files.
CREATE TABLE imported_files (
  file_id bigint NOT NULL,
  source_id uuid NOT NULL,
  CONSTRAINT imported_files_pkey PRIMARY KEY (file_id),
  CONSTRAINT imported_files_file_id_fkey FOREIGN KEY (file_id) REFERENCES files(file_id) ON DELETE CASCADE
);
CREATE INDEX imported_files_source ON imported_files (source_id);

-- The source IDs of imported messages.
CREATE TABLE imported_messages (
  room_id bigint NOT NULL,
  client_id uuid NOT NULL,
  seq bigint NOT NULL,
  CONSTRAINT imported_messages_pkey PRIMARY KEY (room_id, client_id)
);

CREATE FUNCTION forget_imported_messages()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM imported_messages i USING gone g WHERE i.room_id = g.room_id AND i.client_id = g.client_id;
  RETURN NULL;
END
$function$;

-- Deletes the source IDs of removed messages. Purpose: cascade.
CREATE TRIGGER imported_messages_removed AFTER DELETE ON messages REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT WHEN (current_setting('kodama.moving'::text, true) IS DISTINCT FROM 'on'::text)
  EXECUTE FUNCTION forget_imported_messages();

CREATE FUNCTION forget_imported_room()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM imported WHERE kind = 'room' AND id = OLD.room_id;
  RETURN NULL;
END
$function$;

-- Deletes the source ID of a deleted room. Purpose: cascade.
CREATE TRIGGER imported_room_removed AFTER DELETE ON rooms
  FOR EACH ROW
  EXECUTE FUNCTION forget_imported_room();

CREATE FUNCTION hashed_source_id(source_id text)
 RETURNS text
 LANGUAGE sql
 STABLE STRICT
RETURN ('erased:'::text || encode(sha256(convert_to(source_id, 'UTF8'::name)), 'hex'::text));
