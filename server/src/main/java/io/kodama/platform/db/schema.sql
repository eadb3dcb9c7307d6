-- The current database objects of platform.db. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The topics that recent transactions changed, which wake background jobs.
CREATE TABLE change_log (
  xid xid8 NOT NULL DEFAULT pg_current_xact_id(),
  topic text NOT NULL,
  -- Depends on the topic: room IDs, or entries of a user ID, a room ID and a value, each 0 if unused. For pruned, the highest deleted xid.
  ids bigint[]
);
CREATE INDEX change_log_xid ON change_log (xid);

-- Applied migrations.
CREATE TABLE flyway_schema_history (
  installed_rank integer NOT NULL,
  version character varying(50),
  description character varying(200) NOT NULL,
  type character varying(20) NOT NULL,
  script character varying(1000) NOT NULL,
  checksum integer,
  installed_by character varying(100) NOT NULL,
  installed_on timestamp without time zone NOT NULL DEFAULT now(),
  execution_time integer NOT NULL,
  success boolean NOT NULL,
  CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank)
);
CREATE INDEX flyway_schema_history_s_idx ON flyway_schema_history (success);

-- Facts about this installation, and the catalog of nightly backups.
CREATE TABLE installation (
  key text NOT NULL,
  value text NOT NULL,
  CONSTRAINT installation_pkey PRIMARY KEY (key)
);

CREATE PROCEDURE backfill(IN name text, IN target regclass, IN condition text, IN statement text)
 LANGUAGE plpgsql
AS $procedure$
DECLARE
  progress_key CONSTANT text := 'backfill.' || name;
  progress text := (SELECT value FROM installation WHERE key = progress_key);
  keys text[];
  remaining text;
  last_key text[];
  locked tid[];
  batch_size integer := 100;
BEGIN
  IF progress = 'done' THEN
    RETURN;
  END IF;
  SELECT array_agg(quote_ident(attname) ORDER BY n) INTO STRICT keys
  FROM pg_constraint, unnest(conkey) WITH ORDINALITY AS k (number, n), pg_attribute
  WHERE conrelid = target AND contype = 'p' AND attrelid = target AND attnum = k.number GROUP BY conrelid;

  LOOP
    -- Writers wait for the rows that the batch has locked, so the batch must not wait long itself.
    SET LOCAL lock_timeout = '20ms';
    SET LOCAL enable_seqscan = off;
    SET LOCAL jit = off;
    BEGIN
      SELECT coalesce('(' || array_to_string(keys, ', ') || ') > (' || string_agg(quote_literal(part), ', ') || ')', 'true') INTO remaining
      FROM unnest(progress::text[]) AS part;
      EXECUTE format($batch$
        WITH batch AS MATERIALIZED (SELECT %1$s FROM %2$s WHERE %3$s ORDER BY %1$s LIMIT %4$s)
        SELECT (SELECT ARRAY[%5$s] FROM batch ORDER BY batch DESC LIMIT 1), ARRAY(
          SELECT matching.id FROM batch, LATERAL (SELECT ctid AS id FROM %2$s WHERE (%1$s) = (%6$s) AND (%7$s) FOR NO KEY UPDATE) matching)
        $batch$, array_to_string(keys, ', '), target, remaining, batch_size, array_to_string(keys, '::text, ') || '::text',
        'batch.' || array_to_string(keys, ', batch.'), condition) INTO last_key, locked;
      EXIT WHEN last_key IS NULL;
      EXECUTE statement USING locked;
      INSERT INTO installation (key, value) VALUES (progress_key, last_key::text) ON CONFLICT (key) DO UPDATE SET value = excluded.value;
      progress := last_key::text;
      batch_size := CASE WHEN clock_timestamp() - now() < '50ms' THEN least(batch_size * 2, 1000) ELSE (batch_size + 1) / 2 END;
    EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
      batch_size := (batch_size + 1) / 2;
      PERFORM pg_sleep(0.05);
    END;
    COMMIT;
  END LOOP;
  UPDATE installation SET value = 'done' WHERE key = progress_key;
END
$procedure$;

CREATE FUNCTION log_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM log_topic(TG_ARGV[0]);
  RETURN NULL;
END $function$;

-- Logs an entry for a row. The arguments are the topic and the columns of the entry.
CREATE FUNCTION log_entry()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  changed record;
  entry bigint[] := '{0,0,0}';
  field text;
BEGIN
  IF TG_OP = 'DELETE' THEN changed := OLD; ELSE changed := NEW; END IF;
  FOREACH field IN ARRAY TG_ARGV[1:] LOOP
    CASE field
      WHEN 'user_id' THEN entry[1] := changed.user_id;
      WHEN 'room_id' THEN entry[2] := changed.room_id;
      ELSE entry[3] := to_jsonb(changed) ->> field;
    END CASE;
  END LOOP;
  INSERT INTO change_log (topic, ids) VALUES (TG_ARGV[0], ARRAY[entry]);
  RETURN NULL;
END $function$;

-- Logs a topic, once per transaction.
CREATE FUNCTION log_topic(changed text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF current_setting('kodama.logged_' || changed, true) IS DISTINCT FROM 'on' THEN
    INSERT INTO change_log (topic) VALUES (changed);
    PERFORM set_config('kodama.logged_' || changed, 'on', true);
  END IF;
END $function$;

-- Logs an entry.
CREATE FUNCTION log_topic_entry(changed text, user_id bigint, room_id bigint DEFAULT 0, value bigint DEFAULT 0)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO change_log (topic, ids) VALUES (changed, ARRAY[[user_id, room_id, value]]);
END $function$;

-- False in the sessions of an embedded server, whose hints never leave the process.
CREATE FUNCTION logs_private_state()
 RETURNS boolean
 LANGUAGE sql
 STABLE
AS $function$
  SELECT current_setting('kodama.local_hints', true) IS DISTINCT FROM 'on'
$function$;

-- Like read_changes. The first row has the position, and the others have entries. Too many entries are a reset.
CREATE FUNCTION read_change_entries(previous text, wanted text[], max_entries integer)
 RETURNS TABLE(next_position text, is_reset boolean, topic text, entries bigint[])
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
DECLARE
  seen CONSTANT pg_snapshot := split_part(previous, '/', 2);
  has_entries boolean;
  total bigint := 0;
BEGIN
  SELECT c.next_position, c.is_reset, c.topics && wanted INTO next_position, is_reset, has_entries FROM read_changes(previous, NULL) c;
  RETURN NEXT;
  IF has_entries AND NOT is_reset THEN
    next_position := NULL;
    FOR topic, entries IN
      SELECT l.topic, l.ids FROM change_log l WHERE l.topic = ANY (wanted) AND (
        l.xid >= pg_snapshot_xmax(seen) AND l.xid < pg_snapshot_xmax(pg_current_snapshot()) OR l.xid = ANY (ARRAY(SELECT pg_snapshot_xip(seen))))
    LOOP
      total := total + array_length(entries, 1);
      is_reset := total > max_entries;
      RETURN NEXT;
      EXIT WHEN is_reset;
    END LOOP;
  END IF;
END $function$;

CREATE FUNCTION read_changes(previous text, ids_topic text, OUT next_position text, OUT is_reset boolean, OUT topics text[], OUT changed_ids bigint[])
 RETURNS record
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
AS $function$
DECLARE
  -- Transaction IDs can repeat after a failover, a crash (which resets the statistics) or a restore.
  source CONSTANT text := concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
    extract(epoch FROM pg_stat_get_bgwriter_stat_reset_time()), pg_relation_filenode('change_log'));
  visible CONSTANT pg_snapshot := pg_current_snapshot();
  seen CONSTANT pg_snapshot := split_part(previous, '/', 2);
BEGIN
  next_position := source || '/' || visible::text;
  is_reset := split_part(previous, '/', 1) IS DISTINCT FROM source OR pg_snapshot_xmax(seen) > pg_snapshot_xmax(visible);
  topics := '{}';
  changed_ids := '{}';
  IF is_reset OR next_position = previous THEN
    RETURN;
  END IF;
  SELECT coalesce(array_agg(DISTINCT topic), '{}'), coalesce(array_agg(DISTINCT id) FILTER (WHERE id IS NOT NULL), '{}'),
    bool_or(topic = 'pruned' AND ids[1] >= pg_snapshot_xmin(seen)::text::bigint) IS TRUE
  INTO topics, changed_ids, is_reset
  FROM (
    SELECT topic, ids, unnest(CASE WHEN topic = ids_topic AND ids IS NOT NULL THEN ids ELSE '{NULL}' END) AS id FROM change_log
    WHERE xid >= pg_snapshot_xmax(seen) AND xid < pg_snapshot_xmax(visible) OR xid = ANY (ARRAY(SELECT pg_snapshot_xip(seen)))) c;
END $function$;
