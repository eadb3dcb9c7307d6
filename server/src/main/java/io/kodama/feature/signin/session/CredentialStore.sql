-- name: insert_issued_tokens
INSERT INTO issued_tokens (token_id, user_id, issuer, created_at, expires_at, sign_in_method, authenticated_at)
SELECT d.*, :now::timestamptz, :expires_at::timestamptz, coalesce(s.method, 'application'), s.authenticated_at
FROM unnest(:token_ids::bigint[], :user_ids::bigint[], :issuers::text[]) AS d LEFT JOIN credential_sign_ins s ON s.credential_id = :source_id

-- name: list_credentials
SELECT * FROM (
  SELECT 'session', f.family_id, f.client, NULL::bigint, f.created_at, max(t.expires_at), max(t.used_at), NULL::text
  FROM refresh_families f JOIN refresh_tokens t ON t.family_id = f.family_id
  WHERE f.user_id = :user_id AND f.revoked_at IS NULL GROUP BY f.family_id HAVING max(t.expires_at) > :now
  UNION ALL
  SELECT 'access_token', token_id, NULL, NULL, created_at, expires_at, NULL, issuer FROM issued_tokens
  WHERE user_id = :user_id AND NOT revoked AND expires_at > :now
  UNION ALL
  SELECT 'mcp_token', token_id, name, NULL, created_at, expires_at, used_at, issuer FROM assistant_tokens
  WHERE user_id = :user_id AND (expires_at IS NULL OR expires_at > :now)
  UNION ALL
  SELECT 'bot_token', t.token_id, NULL, NULL, b.created_at, NULL, b.used_at, NULL FROM bot_tokens t JOIN bots b USING (user_id)
  WHERE t.user_id = :user_id AND t.ended_at IS NULL
  UNION ALL
  SELECT CASE kind WHEN 'invite' THEN 'invitation' ELSE 'password_reset' END, code_id, email, NULL, created_at, expires_at, NULL, issuer
  FROM codes WHERE user_id = :user_id AND expires_at > :now AND uses_left IS DISTINCT FROM 0
  UNION ALL
  SELECT 'incoming_webhook', webhook_id, name, room_id, created_at, NULL, used_at, NULL FROM webhooks WHERE made_by = :user_id
  UNION ALL
  SELECT 'outgoing_webhook', listener_id, substring(url FROM '^[^/]*//(?:[^/?#]*@)?([^/?#]*)'), room_id, created_at, NULL, NULL, NULL
  FROM listeners WHERE made_by = :user_id
) AS c (kind, id, name, room_id, created_at, expires_at, last_used_at, issuer)
WHERE id < :before ORDER BY id DESC LIMIT :limit

-- name: revoke_credential
WITH sessions AS (UPDATE refresh_families SET revoked_at = :now WHERE user_id = :user_id AND family_id = :id AND revoked_at IS NULL),
  access_tokens AS (UPDATE issued_tokens SET revoked = true, revoked_at = :now WHERE user_id = :user_id AND token_id = :id),
  mcp_tokens AS (DELETE FROM assistant_tokens WHERE user_id = :user_id AND token_id = :id),
  bots AS (UPDATE bot_tokens SET ended_at = :now WHERE user_id = :user_id AND token_id = :id AND ended_at IS NULL)
DELETE FROM codes WHERE user_id = :user_id AND code_id = :id
