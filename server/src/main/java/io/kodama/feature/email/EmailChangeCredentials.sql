-- name: revoke_all
DELETE FROM email_changes WHERE user_id = ANY (:user_ids)
