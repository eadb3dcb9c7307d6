-- The users, rooms and messages of the sweep, as after three years of use. features.sql follows in the same session.
-- The table `given` has the number of messages, and `texts` their contents. Triggers are off, so derived rows are written here.
--
-- User 1 is `me`, a member of 300 rooms. User 2 is the Slack bot. Room 1 has all users and a fifth of the messages, and room 2 is one long thread.
-- The other messages form blocks of 20, in which the position decides the kind of message:
--   1 a thread's root, 2 to 6 its replies, 7 and 14 reactions, 8 a mention, 9 a file, 10 an edit, 12 a pin, 13 @all,
--   11 a task, a note, a poll or a confirmation request, and 15 to 20 plain text.
SET session_replication_role = replica;
SET work_mem = '256MB';
SET jit = off;

CREATE TEMP TABLE size AS
SELECT messages, users, greatest(40, messages / 500) AS rooms, least(300, greatest(20, messages / 1000)) AS my_rooms, now() - interval '1095 days' AS start
FROM given, greatest(800, messages / 200) users;

CREATE FUNCTION pg_temp.pick(a bigint, b bigint, choices bigint) RETURNS bigint IMMUTABLE RETURN (hashint8(a * 1000003 + b) & 2147483647) % choices;
CREATE FUNCTION pg_temp.millis(at timestamptz) RETURNS bigint IMMUTABLE RETURN (extract(epoch FROM at - timestamptz 'epoch') * 1000)::bigint;

CREATE TEMP TABLE people AS SELECT id, start - (users - id) * interval '1 minute' AS at FROM size, generate_series(1, users) id;
INSERT INTO users (user_id, username, username_key, display_name, display_key, search_key, email, password_hash, created_at, is_bot, deactivated, deactivated_by)
SELECT id, 'user' || id, 'user' || id, name, name, E'\n' || name || E'\nuser' || id || E'\n', CASE WHEN id <> 2 THEN 'user' || id || '@example.com' END,
  CASE WHEN id <> 2 THEN (SELECT password_hash FROM users WHERE is_admin) END, at, id = 2, false, NULL
FROM people, concat((ARRAY['maria', 'kenji', 'amara', 'oliver', 'yuki', 'noah', 'priya', 'lucas'])[1 + id % 8], ' ', translate(left(md5(id::text), 7), '0123456789', 'rstlnoiumk')) name;

-- Returns a room's member, counted from 0, which is the owner. It omits the bot.
CREATE FUNCTION pg_temp.member(room bigint, is_mine boolean, users bigint, place bigint) RETURNS bigint IMMUTABLE
RETURN CASE WHEN is_mine AND place = 0 THEN 1 ELSE 3 + (2 * room + place) % (users - 2) END;

CREATE TEMP TABLE plan AS
SELECT id AS room_id, room_type, is_mine, users, member_count, pg_temp.member(id, is_mine, users, 0) AS owner_id, pg_temp.member(id, is_mine, users, 1) AS peer_id,
  20 * greatest(1, messages * CASE WHEN id = 1 THEN 0.2 WHEN id = 2 THEN 0.01 WHEN is_mine THEN 0.39 / (my_rooms - 2) ELSE 0.4 / (rooms - my_rooms) END / 20)::bigint AS last_seq
FROM size, generate_series(1, rooms) id,
  LATERAL (SELECT id <= my_rooms AS is_mine, CASE WHEN id % 5 = 0 THEN 'direct' WHEN id % 5 = 4 THEN 'group' ELSE 'channel' END AS room_type) kind,
  LATERAL (SELECT CASE WHEN room_type = 'direct' THEN 2 WHEN id = 1 THEN users - 1 WHEN id = 2 THEN users * 2 / 5 WHEN id % 50 = 3 THEN users / 10
    WHEN id % 10 = 1 THEN 50 WHEN id % 2 = 0 THEN 20 ELSE 6 END AS member_count) counted;
ANALYZE size, plan;

CREATE TEMP TABLE history AS
SELECT room_id, seq, row_number() OVER (ORDER BY at, room_id) AS message_id, at, (seq + 1) * plan.users AS rev, last_seq,
  CASE WHEN is_mine AND pg_temp.pick(seq, room_id, 30) = 0 THEN 1 ELSE pg_temp.member(room_id, is_mine, plan.users, pg_temp.pick(room_id, seq, member_count)) END AS user_id,
  CASE WHEN is_mine AND pg_temp.pick(seq, -room_id, 10) = 0 THEN 1 ELSE pg_temp.member(room_id, is_mine, plan.users, pg_temp.pick(-room_id, seq, member_count)) END AS other_id,
  CASE WHEN room_id = 2 THEN least(seq, 2) ELSE (seq - 1) % 20 + 1 END AS place, (seq - 1) / 20 AS block,
  CASE WHEN room_id = 2 THEN 1 ELSE (seq - 1) / 20 * 20 + 1 END AS root
FROM size, plan, generate_series(1, last_seq) seq,
  LATERAL (SELECT date_trunc('milliseconds', start + interval '1094 days' * seq / last_seq + room_id % 1000 * interval '1 minute') AS at) timed;
ANALYZE people, history, texts;

INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
SELECT room_id, seq, message_id, user_id, gen_random_uuid(), 'text',
  CASE WHEN place = 8 THEN '@user' || other_id || ' ' WHEN place = 13 AND block % 50 = 0 THEN '@all ' ELSE '' END || text, at
FROM history JOIN texts ON n = 1 + message_id % (SELECT count(*) FROM texts) ORDER BY message_id;

INSERT INTO rooms (room_id, room_type, name, name_key, search_key, direct_low, direct_high, members_count, last_seq, last_rev, has_details, last_message_at, created_at)
SELECT room_id, room_type, name, name, E'\n' || name || E'\n', CASE WHEN name IS NULL THEN least(owner_id, peer_id) END,
  CASE WHEN name IS NULL THEN greatest(owner_id, peer_id) END, member_count + (is_mine AND name IS NOT NULL)::integer, seq, rev, true, at, start
FROM size, plan JOIN history USING (room_id, last_seq),
  LATERAL (SELECT CASE WHEN room_type <> 'direct' THEN (ARRAY['team-', 'project-', 'customer-'])[1 + room_id % 3] || room_id END AS name) named
WHERE seq = last_seq;

-- A tenth of the memberships have never been read, as in a muted room, and a third have a few unread messages.
INSERT INTO room_members (room_id, user_id, role, joined_at, read_seq)
SELECT room_id, user_id, CASE WHEN place = 0 AND room_type <> 'direct' THEN 'owner' ELSE 'member' END, start,
  CASE WHEN habit = 0 THEN 0 WHEN habit <= 3 THEN last_seq - 20 ELSE last_seq END
FROM size, plan, generate_series(CASE WHEN is_mine AND room_type <> 'direct' THEN -1 ELSE 0 END, member_count - 1) place,
  LATERAL (SELECT CASE place WHEN -1 THEN 2 ELSE pg_temp.member(room_id, is_mine, plan.users, place) END AS user_id) member,
  pg_temp.pick(room_id, user_id, 10) habit;
INSERT INTO room_events (room_id, number, after_seq, kind, user_id, at)
SELECT room_id, place, last_seq * (place - 1) / member_count, 'joined', pg_temp.member(room_id, is_mine, plan.users, place - 1), start
FROM size, plan, generate_series(1, member_count) place WHERE room_type <> 'direct';
