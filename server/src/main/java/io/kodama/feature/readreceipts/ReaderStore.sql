-- name: list_readers
-- The total and one page of user ids, from one scan of the room's members. The read marker is the one that other members
-- see, which "mark as unread" does not move back.
WITH matching AS MATERIALIZED (
  SELECT user_id FROM room_members
  WHERE room_id = :room_id AND left_at IS NULL AND user_id <> :author AND user_id NOT IN (SELECT user_id FROM users WHERE is_bot)
    AND CASE :state::text
      WHEN 'read' THEN greatest(read_seq, furthest_seq) >= :seq
      WHEN 'unread' THEN greatest(read_seq, furthest_seq) < :seq
      ELSE (user_id IN (
        SELECT user_id FROM message_responses WHERE room_id = :room_id AND seq = :seq AND kind = '/confirmation' AND choices <> 0
      )) = (:state = 'confirmed') END)
SELECT (SELECT count(*) FROM matching), ARRAY(SELECT user_id FROM matching WHERE user_id < :before ORDER BY user_id DESC LIMIT :limit)
