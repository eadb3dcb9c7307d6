-- name: list_blocks_of_authors
SELECT user_id, blocked_id FROM user_blocks WHERE blocked_id = ANY (:authors)
