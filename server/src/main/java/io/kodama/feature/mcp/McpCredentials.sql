-- name: revoke_all
DELETE FROM assistant_tokens WHERE user_id = ANY (:user_ids)
