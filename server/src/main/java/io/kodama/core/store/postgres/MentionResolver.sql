-- name: resolve_mentions
-- Resolves names, identified by ordinal, to the members with that username. 'all' means all members; in a room with
-- more than :max_named other members only admins may use it. LIMIT: see append_messages.
SELECT d.number, u.user_id, true
FROM unnest(:named_rooms::bigint[], :names::text[]) WITH ORDINALITY AS d (room_id, name, number)
CROSS JOIN LATERAL (SELECT user_id FROM users WHERE username_key = d.name LIMIT 1) u
CROSS JOIN LATERAL (
  SELECT FROM room_members WHERE room_id = d.room_id AND user_id = u.user_id AND left_at IS NULL LIMIT 1) m
WHERE d.name <> 'all'
UNION ALL
SELECT d.number, NULL, r.members_count - 1 <= :max_named OR m.role <> 'member'
FROM unnest(:named_rooms::bigint[], :writers::bigint[], :names::text[]) WITH ORDINALITY AS d (room_id, writer_id, name, number)
JOIN rooms r ON r.room_id = d.room_id
JOIN room_members m ON m.room_id = d.room_id AND m.user_id = d.writer_id
WHERE d.name = 'all'
