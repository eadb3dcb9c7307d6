-- name: count_unread_rooms
SELECT u.user_id, (
  SELECT count(*) FROM room_members m JOIN rooms r ON r.room_id = m.room_id
  WHERE m.user_id = u.user_id AND m.left_at IS NULL AND (
    CASE WHEN r.last_seq <= m.read_seq OR m.notify = 'none' OR m.muted_until > :now THEN false
         ELSE r.last_seq - m.read_seq > skipped_messages(m.room_id, m.read_seq) + own_messages(m.room_id, m.user_id, m.read_seq, r.last_seq) END
    OR r.has_details AND EXISTS (
      SELECT FROM member_mentions(m.room_id, m.user_id, m.joined_at, coalesce(m.mention_floor, m.read_seq), m.seen_mentions, 1))))
FROM unnest(:user_ids::bigint[]) AS u (user_id)
