-- name: list_due_messages
SELECT scheduled_id, room_id, user_id, client_id, send_at, state, version, body, reason, draft, appends, body -> 'repeat' IS NOT NULL AS is_series,
  series_id IS NOT NULL AND EXISTS (SELECT FROM rooms r WHERE r.room_id = s.room_id AND r.direct_low = r.direct_high) AS is_reminder,
  (SELECT left_at FROM room_members m WHERE m.room_id = s.room_id AND m.user_id = s.user_id),
  (SELECT deactivated FROM users u WHERE u.user_id = s.user_id),
  EXISTS (SELECT FROM bots b WHERE b.user_id = s.user_id AND 'write' <> ALL (b.rights)) AS read_only_bot,
  CASE WHEN body -> 'thread_seq' IS NOT NULL THEN EXISTS (
    SELECT FROM thread_followers f
    JOIN message_changes c ON c.room_id = f.room_id AND c.thread_seq = f.thread_seq AND c.seq > f.read_seq AND NOT c.deleted AND c.quiet IS NOT TRUE
    WHERE f.room_id = s.room_id AND f.user_id = s.user_id AND f.follows AND f.thread_seq = coalesce(
      (SELECT thread_seq FROM message_changes WHERE room_id = s.room_id AND seq = (s.body ->> 'thread_seq')::bigint),
      (s.body ->> 'thread_seq')::bigint)) END AS thread_is_unread
FROM scheduled_messages s WHERE due_at <= now() ORDER BY send_at, scheduled_id LIMIT :limit

-- name: apply_transitions
-- Changes only the rows that are still as they were read. Locks them in order, so that two processes cannot deadlock.
WITH unchanged AS (
  SELECT t.* FROM unnest(:ids::bigint[], :versions::bigint[], :old_states::text[], :states::text[], :reasons::text[], :drafts::text[],
                         :appends::bigint[], :delays::bigint[])
    AS t (scheduled_id, version, old_state, state, reason, draft, appends, delay_s)
  JOIN scheduled_messages s ON s.scheduled_id = t.scheduled_id AND s.version = t.version AND s.state = t.old_state
  ORDER BY s.scheduled_id FOR NO KEY UPDATE OF s
)
UPDATE scheduled_messages s
SET state = t.state, reason = t.reason, appends = t.appends, due_at = CASE WHEN t.state = 'sending' THEN now() + t.delay_s * interval '1 s' END,
  draft = CASE WHEN t.state = 'sending' THEN coalesce(s.draft, t.draft) END,
  body = CASE WHEN t.state <> 'sent' THEN s.body END,
  file_ids = CASE WHEN t.state <> 'sent' THEN s.file_ids ELSE '{}' END
FROM unchanged t WHERE s.scheduled_id = t.scheduled_id
RETURNING s.scheduled_id

-- name: get_backlog
-- Messages are due by the database's clock, so the last column is converted to the caller's.
SELECT count(*), min(send_at), :now::timestamptz + ((SELECT min(due_at) FROM scheduled_messages) - now()) FROM scheduled_messages WHERE due_at <= now()
