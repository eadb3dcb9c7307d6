-- name: save_thread
-- An empty parameter keeps the stored value.
INSERT INTO agent_threads AS t (room_id, thread_seq, user_id, title, status, status_at, prompts)
SELECT r.room_id, :thread_seq, u.user_id, nullif(:title, ''), coalesce(nullif(:status, ''), 'active'), :now, nullif(:prompts, '')::jsonb
FROM users u, rooms r WHERE u.user_id = :user_id AND NOT u.former AND r.room_id = :room_id
  AND NOT EXISTS (SELECT FROM message_changes WHERE room_id = :room_id AND seq = :thread_seq AND deleted)
FOR KEY SHARE
ON CONFLICT (room_id, thread_seq, user_id) DO UPDATE SET
  title = CASE WHEN :status = '' THEN coalesce(excluded.title, t.title) ELSE coalesce(t.title, excluded.title) END,
  status = CASE WHEN :status = '' THEN t.status ELSE excluded.status END,
  status_at = CASE WHEN :status = '' THEN t.status_at ELSE excluded.status_at END,
  prompts = coalesce(excluded.prompts, t.prompts)
RETURNING coalesce(title, '')

-- name: end_processing
UPDATE agent_threads SET status = 'active'
WHERE room_id = :room_id AND thread_seq = :thread_seq AND user_id = :user_id AND status = 'processing'

-- name: list_threads
SELECT thread_seq, user_id, title, CASE WHEN status = 'processing' AND status_at < :stale THEN 'active' ELSE status END
FROM agent_threads WHERE room_id = :room_id AND thread_seq BETWEEN :first AND :last
ORDER BY thread_seq DESC, user_id DESC LIMIT :limit

-- name: find_prompts
SELECT prompts FROM agent_threads WHERE room_id = :room_id AND thread_seq = :thread_seq AND prompts IS NOT NULL LIMIT 1

-- name: erase_user
DELETE FROM agent_threads WHERE user_id = :user_id
