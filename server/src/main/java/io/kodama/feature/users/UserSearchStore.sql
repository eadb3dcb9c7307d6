-- name: walk_users
-- Returns the matching IDs and sort keys among the next :max_rows users of an index. Only one branch runs. :after_key is null on the first page.
WITH keyed AS NOT MATERIALIZED (
  SELECT user_id, former, deactivated, {user_name_order} AS name, left(username_key, 40) AS username, {user_role_order} AS role,
    deactivated::text AS status
  FROM users)
SELECT user_id, key FROM (
  (SELECT *, '' AS key FROM keyed WHERE :order::text = 'created asc' AND user_id > :after_id ORDER BY user_id LIMIT :max_rows)
  UNION ALL
  (SELECT *, '' FROM keyed WHERE :order = 'created desc' AND user_id < :after_id ORDER BY user_id DESC LIMIT :max_rows)
  UNION ALL
  (SELECT *, name FROM keyed WHERE :order = 'name asc' AND (name, user_id) > (coalesce(:after_key::text, ''), :after_id)
   ORDER BY name, user_id LIMIT :max_rows)
  UNION ALL
  (SELECT *, name FROM keyed WHERE :order = 'name desc' AND (name, user_id) < (coalesce(:after_key, (SELECT max(name) FROM keyed)), :after_id)
   ORDER BY name DESC, user_id DESC LIMIT :max_rows)
  UNION ALL
  (SELECT *, username FROM keyed WHERE :order = 'username asc' AND (username, user_id) > (coalesce(:after_key, ''), :after_id)
   ORDER BY username, user_id LIMIT :max_rows)
  UNION ALL
  (SELECT *, username FROM keyed
   WHERE :order = 'username desc' AND (username, user_id) < (coalesce(:after_key, (SELECT max(username) FROM keyed)), :after_id)
   ORDER BY username DESC, user_id DESC LIMIT :max_rows)
  UNION ALL
  (SELECT *, role FROM keyed WHERE :order = 'role asc' AND (role, user_id) > (coalesce(:after_key, :first_role), :after_id)
   ORDER BY role, user_id LIMIT :max_rows)
  UNION ALL
  (SELECT *, role FROM keyed WHERE :order = 'role desc' AND (role, user_id) < (coalesce(:after_key, :last_role), :after_id)
   ORDER BY role DESC, user_id DESC LIMIT :max_rows)
  UNION ALL
  (SELECT *, status FROM keyed WHERE :order = 'status asc' AND (status, user_id) > (coalesce(:after_key, ''), :after_id)
   ORDER BY status, user_id LIMIT :max_rows)
  UNION ALL
  (SELECT *, status FROM keyed WHERE :order = 'status desc' AND (status, user_id) < (coalesce(:after_key, 'true'), :after_id)
   ORDER BY status DESC, user_id DESC LIMIT :max_rows)
) next
WHERE NOT former AND role BETWEEN :first_role AND :last_role AND (:status = '' OR deactivated = (:status = 'deactivated'))
LIMIT :limit

-- name: scan_users
-- Returns the number of matches, with the IDs and sort keys of a page. It derives the columns of the view user_summaries with one pass over each
-- table that the filters and the order need, because the view looks up each user. Without names, an index replaces the users table.
WITH accounts AS (
  SELECT user_id, {user_role_order} AS role, deactivated, '' AS name FROM users
  WHERE :part = '' AND NOT :needs_names AND {user_role_order} BETWEEN :first_role AND :last_role AND NOT former
  UNION ALL
  SELECT user_id, {user_role_order}, deactivated, CASE :sort::text WHEN 'name' THEN {user_name_order} ELSE left(username_key, 40) END FROM (
    SELECT * FROM users WHERE :part = '' AND :needs_names AND :first_role::text = :last_role AND {user_role_order} = :first_role
    UNION ALL
    SELECT * FROM users WHERE :part = '' AND :needs_names AND :first_role <> :last_role
    UNION ALL
    SELECT * FROM users
    WHERE :part <> '' AND ({user_account_parts} @> name_parts(:part) OR name_parts(search_key) @> name_parts(nullif(:folded::text, '')))
      AND (strpos(username_key, :part) > 0 OR strpos(display_key, :part) > 0 OR strpos(lower(email), :part) > 0
        OR :folded <> '' AND strpos(search_key, :folded) > 0)
  ) u WHERE NOT former
), facts (user_id, role, deactivated, name, two_factor, source, used_at) AS (
  SELECT *, false, 4, NULL::timestamptz FROM accounts WHERE :status = '' OR deactivated = (:status = 'deactivated')
  UNION ALL
  SELECT user_id, NULL, NULL, NULL, true, NULL, NULL FROM (SELECT user_id FROM second_steps UNION ALL SELECT user_id FROM passkeys) f
  WHERE :sort = 'two_factor' OR :two_factor <> ''
  UNION ALL
  SELECT user_id, NULL, NULL, NULL, NULL, source, NULL FROM (
    SELECT user_id, 1 AS source FROM ldap_users UNION ALL SELECT user_id, 2 FROM scim_users UNION ALL SELECT user_id, 3 FROM identities) s
  WHERE :sort = 'source' OR :source <> ''
  UNION ALL
  SELECT user_id, NULL, NULL, NULL, NULL, NULL, used_at FROM (
    SELECT user_id, last_seen_at AS used_at FROM user_activity UNION ALL {session_uses}) u
  WHERE :sort = 'last_seen' OR coalesce(:active_since::timestamptz, :inactive_since::timestamptz) IS NOT NULL
), matching AS MATERIALIZED (
  SELECT user_id, CASE :sort
    WHEN 'created' THEN '' WHEN 'role' THEN role WHEN 'status' THEN deactivated::text WHEN 'two_factor' THEN two_factor::text
    WHEN 'source' THEN source WHEN 'last_seen' THEN coalesce(to_char(used_at, 'YYYYMMDDHH24MISS'), '') ELSE name END AS key
  FROM (
    SELECT user_id, max(role) AS role, bool_or(deactivated) AS deactivated, max(name) AS name, bool_or(two_factor) AS two_factor,
      (ARRAY['ldap', 'scim', 'sso', 'local'])[min(source)] AS source, max(used_at) AS used_at
    FROM facts GROUP BY user_id) u
  WHERE role BETWEEN :first_role AND :last_role AND :two_factor IN ('', two_factor::text) AND :source IN ('', source)
    AND (:active_since::timestamptz IS NULL OR used_at >= :active_since) AND (:inactive_since::timestamptz IS NULL OR (used_at < :inactive_since) IS NOT FALSE))
SELECT user_id, key, total FROM (SELECT count(*) AS total FROM matching) t LEFT JOIN (
  (SELECT * FROM matching WHERE :descending AND (:after_key::text IS NULL OR (key, user_id) < (:after_key, :after_id))
   ORDER BY key DESC, user_id DESC LIMIT :limit)
  UNION ALL
  (SELECT * FROM matching WHERE NOT :descending AND (:after_key::text IS NULL OR (key, user_id) > (:after_key, :after_id))
   ORDER BY key, user_id LIMIT :limit)) page ON true
