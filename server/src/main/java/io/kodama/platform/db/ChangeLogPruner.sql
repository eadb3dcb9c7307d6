-- name: prune_change_log
-- Rows with future transaction IDs are from a restored database. The new row lets a slow reader detect its loss.
-- An idle database keeps its last such row, so that it stays idle.
WITH deleted AS (
  DELETE FROM change_log WHERE ctid = ANY (ARRAY(
    SELECT ctid FROM change_log WHERE xid < :horizon::text::xid8 OR xid >= pg_snapshot_xmax(pg_current_snapshot())
    LIMIT :limit FOR UPDATE SKIP LOCKED))
    AND EXISTS (SELECT FROM change_log WHERE topic <> 'pruned')
  RETURNING xid
), logged AS (
  INSERT INTO change_log (topic, ids)
  SELECT 'pruned', ARRAY[max(xid::text::bigint)] FROM deleted WHERE xid < pg_snapshot_xmax(pg_current_snapshot()) HAVING count(*) > 0)
SELECT count(*), pg_snapshot_xmin(pg_current_snapshot())::text::bigint FROM deleted
