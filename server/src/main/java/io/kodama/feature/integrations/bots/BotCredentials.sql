-- name: revoke_all
UPDATE bot_tokens SET ended_at = :now WHERE user_id = ANY (:user_ids) AND ended_at IS NULL
