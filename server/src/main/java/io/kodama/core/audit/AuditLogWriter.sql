-- name: insert_audit_entries
-- A token that a stored API key issued is attributed to that key.
-- In 24 hours, a non-administrator gets for each action 10 identical entries, 50 for one target, and 1,000 in
-- all, so that repeating one action hides no other. Beyond that, the most similar entry counts the action. Locked entries
-- are skipped, because the transaction holds other locks.
WITH event AS (
  SELECT :issuer_id::bigint AS issuer_id, :address::text AS address,
         coalesce(:application::text, (SELECT name FROM api_keys WHERE key_id = :key_id)) AS application,
         action, target, detail, room_ids::bigint[], changes::jsonb
  FROM unnest(:actions::text[], :targets::text[], :details::text[], :rooms::text[], :changes::text[])
    AS e (action, target, detail, room_ids, changes)),
recent AS (
  SELECT a.number, (a.target, a.room_ids) = (e.target, e.room_ids) AS same_target,
         (a.target, a.room_ids, a.detail, a.changes, a.issuer_id, a.application, a.address) IS NOT DISTINCT FROM
         (e.target, e.room_ids, e.detail, e.changes, e.issuer_id, e.application, e.address) AS identical
  FROM event e, LATERAL (
    SELECT * FROM audit_log
    WHERE user_id = :user_id AND action = e.action AND at > :now::timestamptz - interval '1 day' AND operation IS NOT NULL
    ORDER BY at DESC LIMIT 1000) a
  WHERE (SELECT count(*) = 1 FROM event) AND EXISTS (SELECT FROM users WHERE user_id = :user_id AND NOT is_admin AND NOT is_user_manager)),
counted AS (
  UPDATE audit_log SET repeats = repeats + 1, last_repeated_at = :now
  WHERE number = (
    SELECT number FROM recent JOIN audit_log a USING (number)
    WHERE (SELECT count(*) FILTER (WHERE identical) >= 10 OR count(*) FILTER (WHERE same_target) >= 50 OR count(*) >= 1000 FROM recent)
    ORDER BY identical DESC, same_target DESC, number DESC LIMIT 1 FOR UPDATE OF a SKIP LOCKED)
  RETURNING number)
INSERT INTO audit_log (at, user_id, operation, issuer_id, address, application, action, target, detail, room_ids, changes)
SELECT :now, :user_id, :operation, event.* FROM event WHERE NOT EXISTS (SELECT FROM counted)
