-- name: set_account_access
UPDATE users u SET is_guest = d.is_guest, expires_at = d.expires_at::timestamptz
FROM unnest(:user_ids::bigint[], :guests::boolean[], :expiries::text[]) AS d (user_id, is_guest, expires_at) WHERE u.user_id = d.user_id
RETURNING {changed_user}
