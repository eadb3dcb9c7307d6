-- Walks a table in primary key order, with one transaction for each batch. It locks the rows that match the condition, and then runs
-- the statement with their ctids as $1, so the statement sees every earlier writer of these rows. The position is stored under the
-- name in the same transaction, so a repeated call resumes.
CREATE PROCEDURE backfill(name text, target regclass, condition text, statement text) LANGUAGE plpgsql AS $$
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
$$;
