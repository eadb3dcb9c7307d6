-- name: search_users
-- Returns IDs, sort keys and, on the first page, the number of matches. Only one branch runs: later pages of the default order follow
-- the primary key, and all others read every user. Sort keys are truncated to keep cursors short.
-- The first line of a search key is the folded display name, which sorts É with E in every database locale.
WITH matching AS NOT MATERIALIZED (
  SELECT user_id, left(CASE :sort::text
    WHEN 'name' THEN coalesce(split_part(u.search_key, E'\n', 2), u.display_key)
    WHEN 'username' THEN u.username_key
    WHEN 'role' THEN array_position('{admin,user_manager,member,guest,bot}', s.role)::text
    WHEN 'status' THEN u.deactivated::text
    WHEN 'two_factor' THEN s.two_factor::text
    WHEN 'source' THEN s.source
    WHEN 'last_seen' THEN coalesce(to_char(s.last_used_at, 'YYYYMMDDHH24MISS'), '')
    ELSE '' END, 40) AS key
  FROM users u JOIN user_summaries s USING (user_id)
  WHERE NOT u.former AND (NOT u.is_bot OR :part <> '' OR :role = 'bot')
    AND (strpos(u.username_key, :part) > 0 OR strpos(u.display_key, :part) > 0 OR strpos(lower(u.email), :part) > 0
      OR :folded::text <> '' AND strpos(u.search_key, :folded) > 0)
    AND (:status = '' OR u.deactivated = (:status = 'deactivated'))
    AND (:role = '' OR s.role = :role)
    AND (:two_factor = '' OR s.two_factor::text = :two_factor)
    AND (:source = '' OR s.source = :source)
    AND (:active_since::timestamptz IS NULL OR s.last_used_at >= :active_since)
    AND (:inactive_since::timestamptz IS NULL OR coalesce(s.last_used_at < :inactive_since, true))
), everyone AS MATERIALIZED (SELECT * FROM matching)
(SELECT user_id, key, 0 FROM matching
 WHERE :sort = 'created' AND :descending AND NOT :is_first AND user_id < :after_id
 ORDER BY user_id DESC LIMIT :limit)
UNION ALL
(SELECT user_id, key, (SELECT count(*) FROM everyone) FROM everyone
 WHERE :descending AND (:is_first OR :sort <> 'created') AND (:is_first OR (key, user_id) < (:after_key, :after_id))
 ORDER BY key DESC, user_id DESC LIMIT :limit)
UNION ALL
(SELECT user_id, key, (SELECT count(*) FROM everyone) FROM everyone
 WHERE NOT :descending AND (:is_first OR (key, user_id) > (:after_key, :after_id))
 ORDER BY key, user_id LIMIT :limit)
