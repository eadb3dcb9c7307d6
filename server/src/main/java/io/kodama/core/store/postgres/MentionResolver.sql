-- name: resolve_mentions
-- Resolves names, identified by ordinal, to the members with that current or former username. 'all' means all members; in a room with
-- more than :max_named other members only admins may use it. LIMIT: see append_messages.
-- The last part resolves group handles and 'here' (group 0) to the other members that they can address.
SELECT d.number, u.user_id, true, NULL::bigint, NULL::bigint[]
FROM unnest(:named_rooms::bigint[], :names::text[]) WITH ORDINALITY AS d (room_id, name, number)
CROSS JOIN LATERAL (
  SELECT user_id FROM users WHERE username_key = d.name UNION ALL SELECT user_id FROM former_usernames WHERE username_key = d.name LIMIT 1) u
CROSS JOIN LATERAL (
  SELECT FROM room_members WHERE room_id = d.room_id AND user_id = u.user_id AND left_at IS NULL LIMIT 1) m
WHERE d.name <> 'all'
UNION ALL
SELECT d.number, NULL, r.members_count - 1 <= :max_named OR m.role <> 'member', NULL, NULL
FROM unnest(:named_rooms::bigint[], :writers::bigint[], :names::text[]) WITH ORDINALITY AS d (room_id, writer_id, name, number)
JOIN rooms r ON r.room_id = d.room_id
JOIN room_members m ON m.room_id = d.room_id AND m.user_id = d.writer_id
WHERE d.name = 'all'
UNION ALL
SELECT d.number, NULL, w.role <> 'member', g.group_id, ARRAY(
  SELECT m.user_id FROM room_members m WHERE m.room_id = d.room_id AND m.left_at IS NULL AND m.user_id <> d.writer_id
    AND (g.group_id = 0 OR m.user_id IN (SELECT user_id FROM group_members WHERE group_id = g.group_id)))
FROM unnest(:named_rooms::bigint[], :writers::bigint[], :names::text[]) WITH ORDINALITY AS d (room_id, writer_id, name, number)
CROSS JOIN LATERAL (SELECT 0 AS group_id WHERE d.name = 'here' UNION ALL SELECT group_id FROM user_groups WHERE handle_key = d.name LIMIT 1) g
CROSS JOIN LATERAL (SELECT role FROM room_members WHERE room_id = d.room_id AND user_id = d.writer_id LIMIT 1) w
WHERE g.group_id = 0 OR NOT (SELECT is_guest FROM users WHERE user_id = d.writer_id)

-- name: insert_group_recipients
-- Runs before the message's details are written. After an edit, note_mentions then activates the rows. The users who are online now
-- are unrelated to an imported or long delayed message.
INSERT INTO mentions AS n (room_id, seq, user_id, message_id, rev, author_id, is_on, via_groups, sent_at)
SELECT d.room_id, d.seq, d.user_id, min(m.message_id), nullif(min(d.rev), 0), min(d.writer_id), min(d.rev) = 0, array_agg(d.group_id),
  coalesce(min(d.note_edited_at), min(m.accepted_at))
FROM unnest(:room_ids::bigint[], :seqs::bigint[], :revs::bigint[], :group_ids::bigint[], :user_ids::bigint[], :writer_ids::bigint[],
  :note_edits::timestamptz[]) AS d (room_id, seq, rev, group_id, user_id, writer_id, note_edited_at)
CROSS JOIN LATERAL (SELECT message_id, accepted_at FROM messages WHERE room_id = d.room_id AND seq = d.seq LIMIT 1) m
WHERE d.group_id <> 0 OR d.rev > 0 OR m.accepted_at > now() - interval '1 hour'
GROUP BY d.room_id, d.seq, d.user_id
ON CONFLICT (room_id, seq, user_id) DO UPDATE SET via_groups = n.via_groups || excluded.via_groups
