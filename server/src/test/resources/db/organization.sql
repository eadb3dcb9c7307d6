-- An organization of $n accounts, for ListScaleIT. Every table grows with $n. $me is the administrator who calls the lists, and has the same
-- number of own rooms, sessions and drafts at every size. Room 1 has nearly all accounts, and room 2 has six.
-- Both have $guest. The organization.sql of each feature's test package runs next, in the same transaction.
SET LOCAL statement_timeout = 0;
SET LOCAL session_replication_role = replica;
CREATE TEMP TABLE ids ON COMMIT DROP AS SELECT id::bigint, now() - interval '1 day' + id * interval '20 hours' / $n AS at FROM generate_series(1, $n) id;
CREATE TEMP TABLE owners ON COMMIT DROP AS SELECT id, at, CASE WHEN id <= 12 THEN $me ELSE id END AS user_id FROM ids;
ANALYZE ids, owners;

INSERT INTO users (user_id, username, username_key, display_name, display_key, search_key, email, password_hash, created_at,
  is_admin, is_user_manager, is_guest, is_bot, deactivated, profile_xid)
SELECT id, 'account' || id, 'account' || id, name, name, E'\n' || name || E'\naccount' || id || E'\n', 'account' || id || '@example.com', repeat('x', 97), at,
  id % 100 = 21, id % 100 = 22, id % 100 = 23, id % 100 = 24, id % 20 = 19, 1
FROM ids, LATERAL (SELECT CASE WHEN id = 77 THEN 'zoe quigley' WHEN id % 50 = 0 THEN 'maria ' || id ELSE left(md5(id::text), 6) || ' ' || id END) n (name);
INSERT INTO profiles (user_id, status_text, department, job_key)
SELECT id, 'busy', name, E'\n' || name || E'\n' FROM ids, LATERAL (SELECT CASE WHEN id % 200 = 8 THEN 'legal' ELSE 'sales' END) d (name) WHERE id % 2 = 0;
INSERT INTO external_ids (kind, external_id, id) SELECT kind, 'app' || id, id FROM ids, unnest('{user,room}'::text[]) kind WHERE id % 2 = 0;
INSERT INTO former_usernames (username_key, user_id) SELECT 'former' || id, id FROM ids WHERE id % 5 = 0;
INSERT INTO refresh_families (family_id, user_id, device_id, created_at) SELECT id, user_id, 'device' || id, at FROM owners;
INSERT INTO refresh_tokens SELECT md5(id || '.' || used), id, at + interval '30 days', CASE WHEN used THEN at END FROM ids, unnest('{t,f}'::boolean[]) used;
INSERT INTO issued_tokens (token_id, user_id, issuer, created_at, expires_at) SELECT $n + id, user_id, 'i21', at, at + interval '30 days' FROM owners WHERE id % 2 = 0;
INSERT INTO codes (code_id, kind, hash, user_id, room_ids, created_at, expires_at)
SELECT 3 * $n + id, 'invite', id, user_id, '{1}', at, at + interval '7 days' FROM owners WHERE id % 2 = 0;
INSERT INTO api_keys (hash, name, created_at) SELECT id, 'key' || id, at FROM ids WHERE id % 500 = 0;

INSERT INTO rooms (room_id, room_type, name, name_key, search_key, members_count, last_seq, last_rev, has_details, last_message_at, created_at, archived_at)
SELECT id, CASE WHEN id % 5 = 2 THEN 'group' ELSE 'channel' END, name, name, E'\n' || name || E'\n', CASE id WHEN 1 THEN $n ELSE 6 END,
  CASE id WHEN 1 THEN 2 * $n ELSE 2 END, CASE id WHEN 1 THEN $n ELSE 0 END, id = 1, at, at, CASE WHEN id % 20 = 19 THEN at END
FROM ids, LATERAL (SELECT CASE WHEN id = 78 THEN 'quiz night' ELSE 'team ' || id END) n (name) WHERE id <= $n / 2;
INSERT INTO rooms (room_id, room_type, direct_low, direct_high, members_count, created_at) SELECT id, 'direct', id - 1, id, 2, at FROM ids WHERE id > $n * 0.75;
INSERT INTO room_members (room_id, user_id, role, joined_at, read_seq)
SELECT 1, id, CASE WHEN id % 200 = 21 THEN 'admin' ELSE 'member' END, at, id % 2 * 2 * $n FROM ids WHERE id % 100 <> 50;
INSERT INTO room_members (room_id, user_id, role, joined_at)
SELECT id, id + place, CASE WHEN place = 0 AND id > 30 THEN 'owner' ELSE 'member' END, at FROM ids, generate_series(0, 3) place WHERE id BETWEEN 2 AND $n / 2;
INSERT INTO room_members (room_id, user_id, role, joined_at) SELECT room_id, unnest(ARRAY[direct_low, direct_high]), 'member', created_at FROM rooms WHERE room_type = 'direct';
INSERT INTO room_members (room_id, user_id, role, joined_at, read_seq)
SELECT id, $me, 'owner', now() - interval '2 days', CASE id WHEN 1 THEN 2 * $n - 10 ELSE 0 END FROM ids WHERE id <= 30
UNION ALL SELECT id, $guest, 'member', now() - interval '2 days', 0 FROM ids WHERE id <= 2;
INSERT INTO default_channels SELECT room_id FROM rooms WHERE room_id < 20 AND room_type = 'channel';
INSERT INTO room_events SELECT 1 + id / 200, id, 2 * id, 'joined', id, NULL, NULL, at FROM ids;
INSERT INTO device_cursors (user_id, device_id, room_id, last_seq) SELECT user_id, 'laptop', id % 10 + 1, 1 FROM owners WHERE id > 2;

-- In room 1, every tenth message replies to message 1. Message 2 is a poll, and message 3 asks for a confirmation.
INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
SELECT room_id, seq, room_id * 1000000 + seq, CASE WHEN room_id = 1 AND seq <= 3 THEN $me ELSE 1 + (room_id + seq) % $n END, gen_random_uuid(), 'text',
  CASE WHEN seq = 2 * $n THEN 'last' WHEN seq % 20 = 5 THEN 'release notes' ELSE 'text' END, now() - interval '1 day' + seq * interval '10 hours' / $n
FROM rooms, generate_series(1, last_seq) seq;
INSERT INTO message_changes (room_id, seq, thread_seq, skipped, shown_seq) SELECT 1, seq, 1, seq / 10, seq - 1 FROM generate_series(10, 2 * $n, 10) seq;
INSERT INTO message_changes (room_id, seq, rev, replies, reactions, extras) VALUES
  (1, 1, 1, ARRAY[$n / 5, 2 * $n, 1, 2], '[["yes", $n, 1]]', NULL),
  (1, 2, 2, NULL, NULL, '{"poll": {"options": [["yes", 1, [1]], ["no", 0, []]]}}'),
  (1, 3, 3, NULL, NULL, '{"confirmations": 1}');
INSERT INTO message_changes (room_id, seq, rev, edited_at, pinned_at) SELECT 1, 2 * id + 1, id, at, CASE WHEN id < 20 THEN at END FROM ids WHERE id BETWEEN 4 AND $n - 1;
INSERT INTO reactions SELECT 1, 1, id, 'yes', id, true FROM ids;
INSERT INTO message_responses (room_id, seq, user_id, rev, choices, kind) SELECT 1, 2 + id % 2, id, id, 1, CASE id % 2 WHEN 0 THEN '/vote' ELSE '/confirmation' END FROM ids;
INSERT INTO mentions (room_id, seq, user_id, message_id, author_id, sent_at)
SELECT 1, seq, CASE WHEN seq % 8 = 1 THEN $me ELSE 1 + seq % $n END, message_id, user_id, accepted_at FROM messages WHERE room_id = 1 AND seq % 2 = 1 AND seq > 3;
INSERT INTO thread_followers (user_id, room_id, thread_seq, follows, read_seq, last_reply_ms) SELECT user_id, 1, 1, true, 2 * $n, 1 FROM owners WHERE id >= 12;

-- User 77, room 78 and the action settings_changed occur only among the oldest entries.
INSERT INTO audit_log (at, user_id, action, target, address, operation, room_ids)
SELECT at, CASE WHEN id <= 3 THEN 77 WHEN kind = 1 THEN $me ELSE 100 + id % ($n - 100) END,
  CASE WHEN id <= 3 THEN 'settings_changed' WHEN kind = 1 THEN 'user_banned' ELSE 'signed_in' END, 100 + id % ($n - 100), '192.0.2.1', 'POST /auth/login',
  CASE WHEN id <= 3 THEN ('{' || CASE id WHEN 1 THEN '78' ELSE '2,78' END || '}') WHEN kind = 1 THEN '{1}' ELSE '{}' END::bigint[]
FROM ids, generate_series(1, 4) kind ORDER BY id;
