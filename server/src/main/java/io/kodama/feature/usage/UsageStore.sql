-- name: lock_usage
SELECT pg_advisory_xact_lock(hashtext('usage statistics'), 0)

-- name: list_users
-- All users except bots, from the index of roles.
SELECT user_id FROM users WHERE {user_role_order} < '5' AND NOT former

-- name: list_users_with_unrecorded_use
SELECT user_id FROM (
  SELECT user_id, NULL::timestamptz AS used_at, last_seen_at FROM user_activity UNION ALL SELECT *, NULL FROM ({session_uses}) s) facts
GROUP BY user_id HAVING max(used_at) > coalesce(max(last_seen_at), '-infinity') ORDER BY user_id

-- name: list_session_uses
-- The last sign-in or token refresh of each user and day that is not recorded yet.
SELECT f.user_id, max(used.at)
FROM refresh_families f LEFT JOIN user_activity a USING (user_id), LATERAL (
  SELECT f.created_at WHERE f.created_at > coalesce(a.last_seen_at, '-infinity')
  UNION ALL
  SELECT t.used_at FROM refresh_tokens t WHERE t.family_id = f.family_id AND t.used_at > coalesce(a.last_seen_at, '-infinity')
) used (at)
WHERE f.user_id = ANY (:user_ids) GROUP BY f.user_id, used.at::date

-- name: add_activity
-- Counts each user once per day. Requires lock_usage.
WITH people AS (
  SELECT user_id FROM users WHERE user_id = ANY (:user_ids) AND NOT is_bot AND NOT former FOR KEY SHARE
), seen AS (
  SELECT user_id, at::date AS day, max(at) FILTER (WHERE :was_present) AS at
  FROM unnest(:user_ids::bigint[], :times::timestamptz[]) given (user_id, at)
  WHERE user_id = ANY (ARRAY (SELECT user_id FROM people)) AND at::date >= current_date - 400 GROUP BY 1, 2
), changed AS (
  SELECT seen.*, (a.days @> day) IS NOT TRUE AS is_new_day FROM seen LEFT JOIN user_activity a USING (user_id)
  WHERE (a.days @> day) IS NOT TRUE OR at > coalesce(a.last_seen_at, '-infinity')
), counted AS (
  INSERT INTO usage_days AS d (day, active_users) SELECT day, count(*) FROM changed WHERE is_new_day GROUP BY day
  ON CONFLICT (day) DO UPDATE SET active_users = d.active_users + excluded.active_users
)
INSERT INTO user_activity AS a (user_id, days, last_seen_at)
SELECT user_id, range_agg(daterange(day, day + 1)), max(at) FROM changed GROUP BY user_id
ON CONFLICT (user_id) DO UPDATE SET days = a.days + excluded.days, last_seen_at = greatest(a.last_seen_at, excluded.last_seen_at)

-- name: list_uncounted
-- Smallest first, so that a large import delays only its own rooms.
SELECT room_id, greatest(c.seq, r.expired_seq), r.last_seq FROM rooms r LEFT JOIN usage_cursors c USING (room_id)
WHERE r.last_seq > greatest(c.seq, r.expired_seq) ORDER BY r.last_seq - greatest(c.seq, r.expired_seq) LIMIT :limit

-- name: advance_cursors
-- Returns the rooms whose ranges no other process has counted. Requires lock_usage.
INSERT INTO usage_cursors (room_id, seq)
SELECT room_id, up_to FROM unnest(:room_ids::bigint[], :afters::bigint[], :ends::bigint[]) given (room_id, after, up_to)
LEFT JOIN usage_cursors c USING (room_id) WHERE coalesce(c.seq, 0) <= after
ON CONFLICT (room_id) DO UPDATE SET seq = excluded.seq RETURNING room_id

-- name: add_messages
INSERT INTO usage_days AS d (day, messages)
SELECT at::date, sum(count) FROM unnest(:times::timestamptz[], :counts::bigint[]) given (at, count) GROUP BY 1
ON CONFLICT (day) DO UPDATE SET messages = d.messages + excluded.messages

-- name: sample_storage
INSERT INTO usage_days (day, file_bytes, database_bytes) VALUES (:now::timestamptz::date, :file_bytes, pg_database_size(current_database()))
ON CONFLICT (day) DO UPDATE SET file_bytes = excluded.file_bytes, database_bytes = excluded.database_bytes

-- name: list_days
-- A day without a storage sample has the previous one. A running maximum finds it, because an import adds years of such days.
SELECT p.day::text AS date, p.active_users, p.messages, sample.file_bytes, sample.database_bytes
FROM (
  SELECT day, coalesce(d.active_users, 0) AS active_users, coalesce(d.messages, 0) AS messages, coalesce(
    max(day) FILTER (WHERE d.file_bytes IS NOT NULL) OVER (ORDER BY day),
    (SELECT max(s.day) FROM usage_days s WHERE s.file_bytes IS NOT NULL AND s.day <= :now::timestamptz::date - :days::integer)) AS sampled_day
  FROM (SELECT :now::timestamptz::date - age FROM generate_series(0, :days::integer - 1) age) period (day)
  LEFT JOIN usage_days d USING (day)) p
LEFT JOIN usage_days sample ON sample.day = p.sampled_day
ORDER BY p.day

-- name: count_active_users
SELECT count(*) FROM user_activity WHERE days && daterange(:now::timestamptz::date - :days::integer, :now::timestamptz::date, '(]')

-- name: list_active_days
SELECT (lower(span) + step)::text FROM user_activity, unnest(days) span, generate_series(0, upper(span) - lower(span) - 1) step
WHERE user_id = :user_id ORDER BY 1

-- name: erase_user
DELETE FROM user_activity WHERE user_id = :user_id

-- name: expire_days
DELETE FROM usage_days WHERE day IN (SELECT day FROM usage_days WHERE day < current_date - 400 FOR UPDATE SKIP LOCKED)

-- name: expire_activity
UPDATE user_activity SET days = days * datemultirange(daterange(current_date - 400, NULL))
WHERE user_id IN (SELECT user_id FROM user_activity WHERE lower(days) < current_date - 400 LIMIT 10000 FOR UPDATE SKIP LOCKED)

-- name: expire_cursors
DELETE FROM usage_cursors c WHERE NOT EXISTS (SELECT FROM rooms r WHERE r.room_id = c.room_id)
