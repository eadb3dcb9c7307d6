-- name: queue_inserted
-- Shares the parameters of append_messages. A duplicate has an earlier message ID.
INSERT INTO link_preview_jobs (room_id, seq, sender_bucket)
SELECT m.room_id, m.seq, hashint8(d.user_id) & 32767
FROM unnest(:room_ids::bigint[], :user_ids::bigint[], :client_ids::uuid[], :message_ids::bigint[], :need_previews::boolean[])
  AS d (room_id, user_id, client_id, message_id, needs_preview)
CROSS JOIN LATERAL (SELECT * FROM messages WHERE room_id = d.room_id AND user_id = d.user_id AND client_id = d.client_id LIMIT 1) m
WHERE d.needs_preview AND m.message_id = d.message_id AND EXISTS (SELECT FROM team_settings WHERE link_previews)

-- name: queue_messages
-- Outdated previews must be removed even while the setting is off.
INSERT INTO link_preview_jobs (room_id, seq, sender_bucket)
SELECT room_id, seq, hashint8(user_id) & 32767
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :user_ids::bigint[], :have_links::boolean[]) AS d (room_id, seq, user_id, has_links)
WHERE has_links OR EXISTS (SELECT FROM team_settings WHERE link_previews)
