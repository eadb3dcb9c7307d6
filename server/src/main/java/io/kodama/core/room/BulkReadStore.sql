-- :forward is true to mark as read, and false to mark as unread.

-- name: lock_thread_rooms
-- A batch of replies locks its rooms and then updates their followers in any order. Taking the same locks prevents a deadlock.
SELECT FROM rooms WHERE room_id = ANY (:room_ids) AND {in_own_room} ORDER BY room_id FOR NO KEY UPDATE

-- name: lock_memberships
SELECT room_id, read_seq FROM room_members
WHERE user_id = :user_id AND room_id = ANY (:room_ids) AND left_at IS NULL ORDER BY room_id FOR NO KEY UPDATE

-- name: move_room_markers
-- Returns the markers that moved, and whether each is new to the other members. Mentions keep their state.
UPDATE room_members m SET read_seq = least(d.seq, r.last_seq), mention_floor = coalesce(m.mention_floor, m.read_seq),
  furthest_seq = CASE WHEN :forward THEN m.furthest_seq ELSE greatest(m.furthest_seq, m.read_seq) END
FROM unnest(:room_ids::bigint[], :seqs::bigint[]) AS d (room_id, seq) JOIN rooms r ON r.room_id = d.room_id
WHERE m.room_id = d.room_id AND m.user_id = :user_id AND d.seq IS NOT NULL
  AND CASE WHEN :forward THEN m.read_seq < least(d.seq, r.last_seq) ELSE m.read_seq > d.seq END
RETURNING m.room_id, m.read_seq, m.read_seq > coalesce(m.furthest_seq, 0)

-- name: count_unread_in_rooms
SELECT r.room_id, greatest(0, r.last_seq - m.read_seq - {skipped})
FROM room_members m JOIN rooms r ON r.room_id = m.room_id WHERE m.user_id = :user_id AND m.room_id = ANY (:room_ids)

-- name: move_thread_markers
-- :all_seqs applies to every unread thread of its room. Returns the previous markers.
WITH requested AS (
  SELECT room_id, thread_seq, max(seq) AS seq FROM (
    SELECT * FROM unnest(:thread_rooms::bigint[], :thread_seqs::bigint[], :seqs::bigint[]) AS d (room_id, thread_seq, seq)
    UNION ALL
    SELECT room_id, unnest(unread_threads(room_id, :user_id)), seq
    FROM unnest(:room_ids::bigint[], :all_seqs::bigint[]) AS d (room_id, seq) WHERE seq IS NOT NULL) given
  GROUP BY room_id, thread_seq LIMIT :limit
)
UPDATE thread_followers f SET read_seq = least(d.seq, r.last_seq)
FROM requested d JOIN rooms r USING (room_id) JOIN thread_followers previous USING (room_id, thread_seq)
WHERE previous.user_id = :user_id AND (f.room_id, f.thread_seq, f.user_id) = (d.room_id, d.thread_seq, :user_id)
  AND CASE WHEN :forward THEN f.read_seq < least(d.seq, r.last_seq) ELSE f.read_seq > d.seq END
RETURNING f.room_id, f.thread_seq, previous.read_seq

-- name: mark_mentions_in_rooms
-- Marks the named mentions, and those up to :all_seqs. Sets each floor to just below the oldest unread mention, as update_mentions does.
-- Returns the mentions that changed. An imported mention has position 0, and is never unread.
WITH named AS (
  SELECT room_id, array_agg(seq) AS seqs, min(seq) AS first_seq
  FROM unnest(:mention_rooms::bigint[], :seqs::bigint[]) AS d (room_id, seq) GROUP BY room_id
), member AS (
  SELECT room_id, d.all_seq, named.seqs, named.first_seq, p.joined_at, coalesce(p.mention_floor, p.read_seq) AS floor, p.seen_mentions, r.last_seq
  FROM unnest(:room_ids::bigint[], :all_seqs::bigint[]) AS d (room_id, all_seq)
  JOIN room_members p USING (room_id) JOIN rooms r USING (room_id) LEFT JOIN named USING (room_id) WHERE p.user_id = :user_id
), candidates AS (
  SELECT p.room_id, n.*, CASE WHEN n.position <= p.all_seq OR n.is_named THEN NOT :forward ELSE n.was_unread END AS is_unread
  FROM member p CROSS JOIN LATERAL (
    SELECT seq, max(position) AS position, seq = ANY (p.seqs) AS is_named,
      max(position) > p.floor AND (seq = ANY (p.seen_mentions)) IS NOT TRUE AS was_unread
    FROM member_mentions(p.room_id, :user_id, p.joined_at,
      CASE WHEN :forward THEN p.floor ELSE greatest(0, least(p.floor, p.first_seq - 1)) END, NULL, NULL)
    GROUP BY seq) n
), floors AS (
  SELECT room_id, least(min(position) FILTER (WHERE is_unread) - 1, last_seq) AS floor
  FROM member JOIN candidates USING (room_id) GROUP BY room_id, last_seq
), states AS (
  SELECT room_id, floor, array_agg(seq) FILTER (WHERE NOT is_unread AND position > floor) AS seen
  FROM floors JOIN candidates USING (room_id) GROUP BY room_id, floor
), updated AS (
  UPDATE room_members m SET mention_floor = s.floor, seen_mentions = s.seen FROM states s WHERE m.room_id = s.room_id AND m.user_id = :user_id
)
SELECT room_id, seq FROM candidates WHERE is_unread <> was_unread
ORDER BY row_number() OVER (PARTITION BY room_id ORDER BY seq DESC) LIMIT :limit
