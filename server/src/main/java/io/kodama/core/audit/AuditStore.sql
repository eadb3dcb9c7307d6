-- name: list_audit_entries
-- Newest first. :before is the last number of the previous page, or the maximum value. :person matches the actor or the
-- target. A null :action matches all actions. :subject is :person or else :room_id.
-- Plans are generic, so each index has its own branch, whose order only that index provides, and
-- CASE hides the other filters from the planner. Numbers need not follow the clock. So the index of times finds the entries of a range that has
-- few left, and the last number of a range that ends before the next entry.
WITH in_range AS NOT MATERIALIZED (SELECT number FROM audit_log WHERE at >= :since AND at < :until AND number + 0 < :before ORDER BY at),
few AS MATERIALIZED (
  SELECT array_agg(number) AS numbers FROM (SELECT number FROM in_range WHERE :has_range LIMIT 4 * :limit) r HAVING :has_range AND count(*) < 4 * :limit),
start AS MATERIALIZED (
  SELECT CASE WHEN EXISTS (SELECT FROM few) THEN NULL
    WHEN :has_range AND (SELECT at >= :until FROM audit_log WHERE number < :before ORDER BY number DESC LIMIT 1) THEN (SELECT max(number + 1) FROM in_range)
    ELSE :before END AS before),
matching AS NOT MATERIALIZED (
  SELECT * FROM audit_log
  WHERE CASE WHEN number < :before AND at >= :since AND at < :until AND (:action::text IS NULL OR action = :action) AND action <> ALL (:excluded::text[])
    AND (:person::bigint IS NULL OR :person IN (user_id, issuer_id) OR target = :person::bigint::text)
    AND (:room_id::bigint IS NULL OR :room_id = ANY (room_ids) OR :room_id::bigint::text IN (target, detail)) THEN true END),
page AS (
  SELECT * FROM matching WHERE number = ANY ((SELECT numbers FROM few)::bigint[])
  UNION ALL
  SELECT e.* FROM start CROSS JOIN LATERAL (
    (SELECT * FROM matching WHERE :subject::text IS NULL AND :action::text IS NULL AND number < before ORDER BY number DESC LIMIT :limit)
    UNION ALL (SELECT * FROM matching WHERE :subject::text IS NULL AND :action::text IS NOT NULL AND action >= :action AND (action, number) < (:action, before)
               ORDER BY action DESC, number DESC LIMIT :limit)
    UNION ALL (SELECT * FROM matching WHERE :person::bigint IS NOT NULL AND user_id >= :person AND (user_id, number) < (:person, before)
               ORDER BY user_id DESC, number DESC LIMIT :limit)
    UNION ALL (SELECT * FROM matching WHERE :person::bigint IS NOT NULL AND issuer_id >= :person AND (issuer_id, number) < (:person, before)
               ORDER BY issuer_id DESC, number DESC LIMIT :limit)
    UNION ALL (SELECT * FROM matching WHERE :subject::text IS NOT NULL AND length(target) < 20 AND target >= :subject AND (target, number) < (:subject, before)
               ORDER BY target DESC, number DESC LIMIT :limit)
    UNION ALL (SELECT * FROM matching WHERE :by_room AND length(detail) < 20 AND detail >= :subject AND (detail, number) < (:subject, before)
               ORDER BY detail DESC, number DESC LIMIT :limit)
    UNION ALL (SELECT * FROM matching WHERE :by_room AND room_ids[1] >= :room_id AND (room_ids[1], number) < (:room_id, before)
               ORDER BY room_ids[1] DESC, number DESC LIMIT :limit)
    UNION ALL (SELECT * FROM matching WHERE :by_room AND room_ids[2] IS NOT NULL AND room_ids[2:] @> ARRAY[:room_id::bigint]
               ORDER BY number + 0 DESC LIMIT :limit)) e
  WHERE before IS NOT NULL)
SELECT number, at, user_id, application, action, target, address, detail, operation, issuer_id,
       {audit_subjects}, repeats, last_repeated_at
FROM (SELECT DISTINCT ON (number) * FROM page ORDER BY number DESC LIMIT :limit) e ORDER BY number DESC

-- name: take_queued_entries
-- Has the columns of list_audit_entries.
WITH taken AS (
  DELETE FROM audit_log_queue WHERE id = ANY (ARRAY(SELECT id FROM audit_log_queue ORDER BY id LIMIT :limit FOR UPDATE SKIP LOCKED))
  RETURNING number)
SELECT number, at, user_id, application, action, target, address, detail, operation, issuer_id,
       {audit_subjects}, repeats, last_repeated_at
FROM audit_log e WHERE number = ANY (ARRAY(SELECT number FROM taken)) ORDER BY number

-- name: discard_queued_entries
DELETE FROM audit_log_queue WHERE queued_at < :time

-- name: erase_user
-- Removes a user's names, email addresses and IP addresses, and keeps the user's ID. Entries that have a name instead of the
-- ID are found through the account's current names and the former ones that the log recorded. The detail of an entry about the
-- user remains only if it is known to describe something else.
WITH about AS (SELECT number, detail, changes FROM audit_log WHERE target = :user_id::bigint::text AND length(target) < 20),
names AS (
  SELECT lower(name) AS name
  FROM (SELECT unnest(ARRAY[username, email]) FROM users WHERE user_id = :user_id
        UNION SELECT unnest(ARRAY[c ->> 'before', c ->> 'after']) FROM about, jsonb_array_elements(changes) c
              WHERE c ->> 'field' IN ('username', 'email')
        UNION SELECT substring(detail FROM '^username. (.*)') FROM about) AS known (name)
  WHERE name <> ''),
matches AS (
  SELECT number, user_id = :user_id AS is_actor,
         action IN ('sign_in_refused', 'mail_refused') AND lower(target) IN (SELECT name FROM names) AS is_named,
         target = :user_id::bigint::text
           OR action = 'invite_made' AND EXISTS (SELECT FROM jsonb_array_elements(changes) c
                                                 WHERE c ->> 'field' = 'email' AND lower(c ->> 'after') IN (SELECT name FROM names)) AS is_about
  FROM audit_log WHERE number = ANY (ARRAY(
    SELECT number FROM about UNION ALL SELECT number FROM audit_log WHERE user_id = :user_id
    UNION ALL SELECT number FROM audit_log WHERE action IN ('sign_in_refused', 'mail_refused', 'invite_made'))))
UPDATE audit_log a SET
  target = CASE WHEN is_named THEN '' ELSE target END,
  -- Without a signed-in actor, the request came from the user, for example during single sign-on.
  address = CASE WHEN is_actor OR user_id IS NULL THEN '' ELSE address END,
  detail = CASE WHEN NOT (is_about OR is_named) OR action IN (
    'user_registered', 'user_created', 'user_deactivated', 'user_reactivated', 'user_banned', 'user_unbanned', 'room_handed_over',
    'group_member_added', 'group_member_removed', 'identity_linked', 'identity_removed', 'token_issued', 'credential_revoked',
    'hold_made') THEN detail END,
  changes = (SELECT jsonb_agg(CASE WHEN is_about AND c ->> 'field' IN ('username', 'display_name', 'email') THEN c - 'before' - 'after' ELSE c END)
             FROM jsonb_array_elements(changes) c)
FROM matches m WHERE m.number = a.number AND (is_actor OR is_named OR is_about)

-- name: delete_expired_entries
-- Deletes nothing unless an administrator has set a period. Keeps the entries that name a user or a room under a legal hold.
DELETE FROM audit_log WHERE number = ANY (ARRAY(
  SELECT number FROM audit_log a
  WHERE (SELECT audit_retention_days > 0 FROM team_settings)
    AND at < (SELECT now() - make_interval(days => audit_retention_days) FROM team_settings)
    AND NOT EXISTS (
      SELECT FROM legal_holds h LEFT JOIN users u USING (user_id)
      WHERE h.released_at IS NULL AND (u.username <> '' AND a.target = u.username
        OR concat_ws(' ', a.user_id, a.issuer_id, a.target, a.detail, a.room_ids, a.changes) ~ ('\m' || coalesce(h.room_id, h.user_id) || '\M')))
  LIMIT 5000))
