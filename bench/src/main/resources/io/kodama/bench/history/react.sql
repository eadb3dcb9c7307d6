-- Adds changes to the messages of the large room: two in three get reactions, one in ten starts a thread, and one in
-- twenty is edited.
-- 1: the room; 2: its members; 3: the last seq to change
WITH given AS (SELECT ?::bigint AS room, ?::bigint[] AS members, ?::bigint AS up_to),
changed AS (
  SELECT m.room_id, m.seq, row_number() OVER (ORDER BY m.seq) AS rev, m.accepted_at, given.members,
         m.seq % 3 <> 0 AS reacted, m.seq % 10 = 0 AS answered, m.seq % 20 = 0 AS edited
  FROM given JOIN messages m ON m.room_id = given.room AND m.seq <= given.up_to
  WHERE m.seq % 3 <> 0 OR m.seq % 10 = 0 OR m.seq % 20 = 0
), people AS (
  INSERT INTO reactions (room_id, seq, user_id, reaction, rev, is_on)
  SELECT room_id, seq, members[i], '👍', rev, true FROM changed, generate_series(1, 3) AS i WHERE reacted
), counted AS (
  UPDATE rooms SET last_rev = (SELECT max(rev) FROM changed), has_details = true
  WHERE room_id = (SELECT room FROM given)
)
INSERT INTO message_changes (room_id, seq, rev, edited_at, reactions, replies)
SELECT room_id, seq, rev, CASE WHEN edited THEN accepted_at END,
       CASE WHEN reacted THEN jsonb_build_array(jsonb_build_array('👍', 3, members[3], members[2], members[1])) END,
       CASE WHEN answered THEN ARRAY[3, seq + 3, (extract(epoch FROM accepted_at) * 1000)::bigint, members[1], members[2], members[3]] END
FROM changed
