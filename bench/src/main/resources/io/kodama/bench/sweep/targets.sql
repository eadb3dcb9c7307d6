-- The targets that the placeholders of the operation tables select, such as {room.id}. Each run of a script gets the next row, in random order.
-- Scripts that change messages use different positions of a block, so that they do not interfere.
CREATE TEMP VIEW mine AS
SELECT room_id AS room, seq, message_id AS id, m.user_id AS author FROM messages m JOIN room_members me USING (room_id)
WHERE me.user_id = 1 AND role = 'owner' AND room_id <> 2 AND m.user_id <> 1 AND m.user_id % 4 <> 3;

-- name: room
SELECT room_id AS id, last_seq, greatest(1, last_seq / 2) AS middle, greatest(0, last_rev - 100000) AS recent_rev,
  (SELECT min(user_id) FROM room_members WHERE room_id = rooms.room_id AND user_id > 2 AND user_id % 4 <> 3) AS member
FROM rooms JOIN room_members USING (room_id) WHERE user_id = 1 AND role = 'owner' AND room_id > 2;
-- name: channel
SELECT room_id AS id, user_id AS owner FROM rooms JOIN room_members USING (room_id) WHERE room_type = 'channel' AND role = 'owner' AND user_id <> 1 AND user_id % 4 <> 3;
-- name: huge
SELECT room_id AS id, seq, last_seq, last_rev - 20 * members_count AS recent_rev, to_char(accepted_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS".000Z"') AS time,
  ceil(extract(epoch FROM accepted_at)) + 1 AS seconds
FROM rooms JOIN messages USING (room_id) WHERE room_id = 1 AND seq % 20 = 18;
-- name: long
SELECT 2 AS room, 1 AS seq, generate_series(2, last_seq) AS reply FROM rooms WHERE room_id = 2;
-- name: user
SELECT user_id AS id, username AS name, email, left(split_part(display_name, ' ', 2), 4) AS name_part, split_part(display_name, ' ', 1) AS first_name
FROM users WHERE user_id BETWEEN 10 AND 1e9 AND user_id % 2 = 0 AND NOT EXISTS (SELECT FROM user_blocks WHERE blocked_id = users.user_id);
-- name: colleague
SELECT user_id AS id, username AS name, 'user-' || user_id AS external_id FROM users WHERE user_id BETWEEN 10 AND 1e9 AND user_id % 4 = 1 AND user_id % 50 <> 1;
-- name: leaver
SELECT user_id AS id FROM users WHERE user_id BETWEEN 10 AND 1e9 AND user_id % 12 = 3 AND user_id % 50 <> 1;
-- name: dormant
SELECT user_id AS id FROM users WHERE user_id BETWEEN 10 AND 1e9 AND user_id % 12 = 7;
-- name: departed
SELECT user_id AS id FROM users WHERE user_id BETWEEN 10 AND 1e9 AND user_id % 24 = 11;
-- name: erased
SELECT user_id AS id FROM users WHERE user_id BETWEEN 10 AND 1e9 AND user_id % 24 = 23;
-- name: message
SELECT * FROM mine WHERE seq % 20 = 18;
-- name: unwanted
SELECT * FROM mine WHERE seq % 20 = 15;
-- name: plain
SELECT * FROM mine WHERE seq % 20 = 16;
-- name: draft_note
SELECT * FROM mine WHERE seq % 20 = 17;
-- name: reported
SELECT * FROM mine WHERE seq % 20 = 0;
-- name: thread
SELECT * FROM mine WHERE seq % 20 = 1;
-- name: note
SELECT * FROM mine WHERE seq % 80 = 31;
-- name: poll
SELECT * FROM mine WHERE seq % 80 = 51 AND room <> 1;
-- name: popular
SELECT room_id AS room, seq - 4 AS reacted, seq AS poll, seq + 20 AS confirmation FROM rooms, generate_series(last_seq - 399, last_seq - 20) seq
WHERE room_id = 1 AND seq % 80 = 51;
-- name: file
SELECT file_id AS id FROM files JOIN mine ON room = room_id AND mine.seq = files.seq;
-- name: word
SELECT split_part(content, ' ', 1) AS first, split_part(content, ' ', 2) AS second FROM messages WHERE room_id = 1 AND seq % 20 = 19;
-- name: report
SELECT report_id AS id FROM reports;
