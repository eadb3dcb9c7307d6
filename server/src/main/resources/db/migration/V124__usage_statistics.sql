CREATE TABLE usage_days (
  day            date PRIMARY KEY,
  active_users   bigint NOT NULL DEFAULT 0,
  messages       bigint NOT NULL DEFAULT 0,
  file_bytes     bigint,
  database_bytes bigint
);
COMMENT ON TABLE usage_days IS 'Usage statistics for each day in UTC. Owner: feature.usage.';
COMMENT ON COLUMN usage_days.file_bytes IS 'The last sample of the day, like database_bytes. Null if there was none.';

-- No foreign key, which would lock the rooms that are receiving messages.
CREATE TABLE usage_cursors (
  room_id bigint PRIMARY KEY,
  seq     bigint NOT NULL
);
COMMENT ON TABLE usage_cursors IS 'The last message of each room that usage_days includes. Owner: feature.usage.';

CREATE TABLE user_activity (
  user_id      bigint PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  days         datemultirange NOT NULL,
  last_seen_at timestamptz
);
COMMENT ON TABLE user_activity IS 'The days on which each user was active. Owner: feature.usage.';
COMMENT ON COLUMN user_activity.last_seen_at IS 'The last sign-in, token refresh or connection. It outlives sessions and presence.';

CREATE VIEW user_summaries AS
SELECT u.user_id,
  CASE WHEN u.is_bot THEN 'bot' WHEN u.is_admin THEN 'admin' WHEN u.is_user_manager THEN 'user_manager'
    WHEN u.is_guest THEN 'guest' ELSE 'member' END AS role,
  EXISTS (SELECT FROM second_steps s WHERE s.user_id = u.user_id)
    OR EXISTS (SELECT FROM passkeys p WHERE p.user_id = u.user_id) AS two_factor,
  CASE WHEN EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id) THEN 'ldap'
    WHEN EXISTS (SELECT FROM scim_users s WHERE s.user_id = u.user_id) THEN 'scim'
    WHEN EXISTS (SELECT FROM identities i WHERE i.user_id = u.user_id) THEN 'sso' ELSE 'local' END AS source,
  greatest(a.last_seen_at,
    (SELECT max(greatest(f.created_at, (SELECT max(t.used_at) FROM refresh_tokens t WHERE t.family_id = f.family_id)))
     FROM refresh_families f WHERE f.user_id = u.user_id)) AS last_used_at
FROM users u LEFT JOIN user_activity a USING (user_id);
COMMENT ON VIEW user_summaries IS 'The derived columns by which administrators filter and sort users.';
