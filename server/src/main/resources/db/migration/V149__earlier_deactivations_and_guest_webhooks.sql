-- The latest entry of the audit log names the source of a deactivation. Without one, the source stays unknown.
CALL backfill('audited_deactivations', 'audit_log', 'action = ''user_deactivated'' AND target ~ ''^[0-9]{1,18}$''', $$
  UPDATE users u SET deactivated_by = CASE
    WHEN a.operation ~ '^[A-Z]+ /Users' THEN ARRAY['scim']
    WHEN a.detail = 'expired' THEN ARRAY['expiry']
    WHEN EXISTS (SELECT FROM users m WHERE m.user_id = a.user_id AND m.is_user_manager AND NOT m.is_admin) THEN ARRAY['user_manager'] END
  FROM (SELECT DISTINCT ON (target) * FROM audit_log WHERE ctid = ANY ($1) ORDER BY target, number DESC) a
  WHERE u.user_id = a.target::bigint AND u.deactivated
$$);

CALL backfill('ldap_deactivations', 'users', 'deactivated AND deactivated_by IS NULL', $$
  UPDATE users u SET deactivated_by = '{ldap}'
  WHERE ctid = ANY ($1) AND EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id AND l.suspended)
$$);

CALL backfill('guest_webhooks', 'listeners', 'paused IS NULL', $$
  UPDATE listeners l SET paused = 'owner_lost_access'
  WHERE ctid = ANY ($1) AND EXISTS (SELECT FROM users u WHERE u.user_id = l.made_by AND u.is_guest)
$$);
