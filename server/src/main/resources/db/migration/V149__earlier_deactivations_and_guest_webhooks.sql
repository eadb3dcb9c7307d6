CALL backfill('ldap_deactivations', 'users', 'deactivated AND deactivated_by IS NULL', $$
  UPDATE users u SET deactivated_by = '{ldap}'
  WHERE ctid = ANY ($1) AND EXISTS (SELECT FROM ldap_users l WHERE l.user_id = u.user_id AND l.suspended)
$$);

CALL backfill('guest_webhooks', 'listeners', 'paused IS NULL', $$
  UPDATE listeners l SET paused = 'owner_lost_access'
  WHERE ctid = ANY ($1) AND EXISTS (SELECT FROM users u WHERE u.user_id = l.made_by AND u.is_guest)
$$);
