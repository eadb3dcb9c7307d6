-- name: count_badges
-- The second count follows inboxCount of the web app. OFFSET evaluates each expression once per room.
SELECT u.user_id, counts.*
FROM unnest(:user_ids::bigint[]) AS u (user_id)
CROSS JOIN LATERAL (
  SELECT count(*) FILTER (WHERE is_unread OR cardinality(mention_roots) > 0),
    coalesce(sum((is_unread AND is_direct OR 0 = ANY (mention_roots))::integer
      + greatest(cardinality(array_remove(mention_roots, 0)), threads)), 0)
  FROM (
    SELECT r.room_type = 'direct' OR r.room_type = 'group' AND r.name IS NULL AS is_direct,
      CASE WHEN r.last_seq <= m.read_seq OR m.notify = 'none' OR m.muted_until > :now THEN false
           ELSE r.last_seq - m.read_seq > skipped_messages(m.room_id, m.read_seq) + own_messages(m.room_id, m.user_id, m.read_seq, r.last_seq) END AS is_unread,
      CASE WHEN r.has_details THEN ARRAY(
        SELECT DISTINCT coalesce((SELECT thread_seq FROM message_changes WHERE room_id = m.room_id AND seq = n.seq), 0)
        FROM member_mentions(m.room_id, m.user_id, m.joined_at, coalesce(m.mention_floor, m.read_seq), m.seen_mentions, 100) n)
      ELSE '{}' END AS mention_roots,
      CASE WHEN m.notify = 'none' OR m.muted_until > :now THEN 0
           WHEN m.room_id IN (
             SELECT room_id FROM thread_followers WHERE user_id = u.user_id AND unread_replies > 0 UNION ALL SELECT room_id FROM outdated_threads)
           THEN cardinality(unread_threads(m.room_id, m.user_id)) ELSE 0 END AS threads
    FROM room_members m JOIN rooms r ON r.room_id = m.room_id
    WHERE m.user_id = u.user_id AND m.left_at IS NULL OFFSET 0) member_rooms) counts
