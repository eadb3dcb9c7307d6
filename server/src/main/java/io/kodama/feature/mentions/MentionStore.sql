-- name: list_user_mentions
-- Messages in the user's rooms that mention the user, newest first. Includes other users' mentions of all members,
-- except those sent before the user joined. Excludes the messages of blocked users.
-- :before is the last message ID of the previous page, or the maximum value.
SELECT n.room_id, n.message_id, n.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at, {client_details},
       {is_large}
FROM (
  (SELECT n.room_id, n.seq, n.message_id
   FROM mentions n
   WHERE n.user_id = :user_id AND n.user_id > 0 AND n.is_on AND n.message_id < :before AND {in_own_room}
     AND (coalesce(n.author_id, (SELECT user_id FROM messages WHERE room_id = n.room_id AND seq = n.seq))
       IN (SELECT blocked_id FROM user_blocks WHERE user_id = :user_id)) IS NOT TRUE
   ORDER BY n.message_id DESC LIMIT :limit)
  UNION
  (SELECT a.* FROM room_members p
   CROSS JOIN LATERAL (
     SELECT n.room_id, n.seq, n.message_id FROM mentions n
     WHERE n.room_id = p.room_id AND n.user_id = 0 AND n.is_on AND n.message_id < :before
       AND n.author_id <> p.user_id AND n.sent_at >= p.joined_at
       AND n.author_id NOT IN (SELECT blocked_id FROM user_blocks WHERE user_id = :user_id)
     ORDER BY n.message_id DESC LIMIT :limit) a
   WHERE p.user_id = :user_id AND p.left_at IS NULL ORDER BY a.message_id DESC LIMIT :limit)
  ORDER BY message_id DESC LIMIT :limit) n
LEFT JOIN LATERAL (SELECT * FROM messages WHERE room_id = n.room_id AND seq = n.seq LIMIT 1) m ON true
LEFT JOIN LATERAL (SELECT * FROM message_changes WHERE room_id = n.room_id AND seq = n.seq LIMIT 1) c ON true
ORDER BY n.message_id DESC
