-- name: lock_user
SELECT pg_advisory_xact_lock(hashtext('bot_views'), hashint8(user_id)) FROM users WHERE user_id = :user_id AND NOT former FOR KEY SHARE

-- name: find_view
SELECT view_id, bot_id, user_id, root_id, previous_id, tab_id, room_id, version, source, content, submitting_until > now() AS submitting
FROM bot_views WHERE view_id = :view_id AND source IS NOT NULL

-- name: find_by_external_id
SELECT view_id, bot_id, user_id, root_id, previous_id, tab_id, room_id, version, source, content, submitting_until > now() AS submitting
FROM bot_views WHERE bot_id = :bot_id AND external_id = :external_id

-- name: find_home
SELECT view_id, bot_id, user_id, root_id, previous_id, tab_id, room_id, version, source, content, false AS submitting
FROM bot_views WHERE bot_id = :bot_id AND user_id = :user_id AND tab_id IS NULL

-- name: has_home
SELECT FROM bot_views WHERE bot_id = :bot_id AND tab_id IS NULL LIMIT 1

-- name: has_submission
SELECT FROM bot_views WHERE bot_id = :bot_id AND expires_at IS NOT NULL AND submitting_until > now() LIMIT 1

-- name: list_modals
SELECT view_id, bot_id, user_id, root_id, previous_id, tab_id, room_id, version, source, content, submitting_until > now() AS submitting
FROM bot_views WHERE user_id = :user_id AND tab_id = :tab_id AND source IS NOT NULL ORDER BY position

-- name: list_stack
SELECT view_id FROM bot_views WHERE user_id = :user_id AND root_id = :root_id AND source IS NOT NULL ORDER BY position

-- name: release_external_id
-- A user who closes the browser tab leaves the modal open, which must not prevent the next one.
UPDATE bot_views SET external_id = NULL WHERE bot_id = :bot_id AND external_id = :external_id AND user_id = :user_id AND tab_id <> :tab_id

-- name: insert_view
INSERT INTO bot_views (view_id, bot_id, user_id, root_id, previous_id, tab_id, room_id, trigger_id, external_id, source, content, expires_at)
VALUES (:view_id, :bot_id, :user_id, :root_id, :previous_id, :tab_id, :room_id, :trigger_id, :external_id, :source, :content,
  CASE WHEN :tab_id::text IS NOT NULL THEN now() + interval '7 days' END)
ON CONFLICT (trigger_id) DO NOTHING
RETURNING view_id, bot_id, user_id, root_id, previous_id, tab_id, room_id, version, source, content, false AS submitting

-- name: list_excess_modals
SELECT view_id FROM bot_views WHERE user_id = :user_id AND tab_id IS NOT NULL AND source IS NOT NULL ORDER BY position DESC OFFSET :kept

-- name: update_view
UPDATE bot_views SET external_id = :external_id, source = :source, content = :content, version = version + 1 WHERE view_id = :view_id
RETURNING view_id, bot_id, user_id, root_id, previous_id, tab_id, room_id, version, source, content, submitting_until > now() AS submitting

-- name: close_views
UPDATE bot_views SET source = NULL, content = NULL, external_id = NULL, expires_at = now() + interval '10 minutes'
WHERE view_id = ANY (:view_ids) AND source IS NOT NULL

-- name: begin_submission
UPDATE bot_views v SET submitting_until = now() + interval '30 seconds'
WHERE view_id = :view_id AND version = :version AND source IS NOT NULL AND submitting_until <= now()
  AND NOT EXISTS (SELECT FROM bot_views WHERE user_id = v.user_id AND root_id = v.root_id AND position > v.position AND source IS NOT NULL)

-- name: end_submission
UPDATE bot_views SET submitting_until = '-infinity' WHERE view_id = :view_id

-- name: delete_expired
DELETE FROM bot_views WHERE view_id IN (SELECT view_id FROM bot_views WHERE expires_at < now() LIMIT 1000 FOR UPDATE SKIP LOCKED)

-- name: erase_user
DELETE FROM bot_views WHERE user_id = :user_id
