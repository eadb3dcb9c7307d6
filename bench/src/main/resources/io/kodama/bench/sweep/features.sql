-- The rows of each feature, for the users, rooms and messages of messages.sql.

-- Threads
CREATE TEMP TABLE threads AS
SELECT room_id, root, count(*) - 1 AS replies, max(seq) AS last_reply, pg_temp.millis(max(at)) AS last_reply_ms, min(rev) AS rev,
  array_agg(user_id ORDER BY seq DESC) AS authors
FROM history WHERE place <= 6 GROUP BY room_id, root;
ANALYZE threads, room_members;
INSERT INTO message_changes (room_id, seq, rev, replies)
SELECT room_id, root, rev, ARRAY[replies, last_reply, last_reply_ms] || ARRAY(SELECT DISTINCT unnest(authors[:3])) FROM threads;
INSERT INTO message_changes (room_id, seq, thread_seq, in_room, quiet, skipped, shown_seq)
SELECT room_id, seq, root, false, false, row_number() OVER (PARTITION BY room_id ORDER BY seq), root FROM history WHERE place BETWEEN 2 AND 6;
-- A user has read a thread up to the room's marker, or up to the user's last reply.
INSERT INTO thread_followers (user_id, room_id, thread_seq, follows, read_seq, last_reply_ms, unread_replies)
SELECT user_id, room_id, root, true, read_up_to, last_reply_ms, last_reply - read_up_to
FROM (SELECT user_id, room_id, root, max(seq) AS own FROM history WHERE place <= 6 GROUP BY user_id, room_id, root) wrote
JOIN threads USING (room_id, root) JOIN room_members USING (room_id, user_id), least(last_reply, greatest(own, read_seq)) read_up_to;
SELECT pack_replies(2, 1), detect_large_thread(2, 1);

-- Reactions, votes and confirmations come from three members. In the last 400 messages of room 1, they come from half of all users.
CREATE TEMP TABLE responses AS
SELECT room_id, seq, history.place, block, rev - number AS rev, pg_temp.member(room_id, is_mine, users, (seq + number) % member_count) AS user_id
FROM history JOIN plan USING (room_id, last_seq),
  generate_series(1, CASE WHEN room_id = 1 AND seq > last_seq - 400 THEN member_count / 2 ELSE least(3, member_count) END) number
WHERE history.place IN (7, 14) OR history.place = 11 AND block % 4 >= 2;
CREATE TEMP TABLE tallies AS
SELECT room_id, seq, place, block, max(rev) + 1 AS rev, count(*) AS total, to_jsonb((array_agg(user_id ORDER BY rev DESC))[:3]) AS newest
FROM responses GROUP BY room_id, seq, place, block;
INSERT INTO reactions (room_id, seq, user_id, reaction, rev, is_on) SELECT room_id, seq, user_id, '👍', rev, true FROM responses WHERE place <> 11;
INSERT INTO message_changes (room_id, seq, rev, reactions)
SELECT room_id, seq, rev, jsonb_build_array(jsonb_build_array('👍', total) || newest) FROM tallies WHERE place <> 11;
INSERT INTO message_responses (room_id, seq, user_id, rev, choices, kind)
SELECT room_id, seq, user_id, rev, 1, CASE block % 4 WHEN 2 THEN '/vote' ELSE '/confirmation' END FROM responses WHERE place = 11;
INSERT INTO message_changes (room_id, seq, rev, extras)
SELECT room_id, seq, rev, CASE block % 4
  WHEN 2 THEN jsonb_build_object('poll', jsonb_build_object('options', jsonb_build_array(jsonb_build_array('Yes', total, newest), '["No", 0, []]'::jsonb)))
  ELSE jsonb_build_object('confirmations', total) END
FROM tallies WHERE place = 11;

-- Mentions
INSERT INTO message_changes (room_id, seq, mentions)
SELECT room_id, seq, CASE place WHEN 8 THEN ARRAY[0, length('@user' || other_id), other_id] ELSE '{0,4,0}' END
FROM history WHERE place = 8 OR place = 13 AND block % 50 = 0;
INSERT INTO mentions (room_id, seq, user_id, message_id, author_id, sent_at)
SELECT room_id, seq, CASE place WHEN 8 THEN other_id ELSE 0 END, message_id, user_id, at
FROM history WHERE place = 8 OR place = 13 AND block % 50 = 0 ORDER BY message_id;

-- Files. They have no content, so only the files that the sweep uploads can be downloaded.
INSERT INTO files (file_id, room_id, user_id, seq, name, content_type, size, sha256, created_at, text_attempts, text_version)
SELECT message_id, room_id, user_id, seq, 'report.zip', 'application/zip', 5000, sha256(int8send(message_id)), at, 1, 32767 FROM history WHERE place = 9 ORDER BY message_id;
INSERT INTO message_changes (room_id, seq, files)
SELECT room_id, seq, jsonb_build_array(jsonb_build_array(file_id, name, content_type, size, 0, 0, 0)) FROM files;
INSERT INTO file_figures (kind, id, files, bytes)
SELECT 'room', room_id, count(*), sum(size) FROM files GROUP BY room_id UNION ALL SELECT 'person', user_id, count(*), sum(size) FROM files GROUP BY user_id;

-- Edits, pins and saved messages
INSERT INTO message_changes (room_id, seq, rev, edited_at) SELECT room_id, seq, rev, at FROM history WHERE place = 10;
INSERT INTO message_changes (room_id, seq, rev, pinned_at)
SELECT room_id, seq, rev, at FROM history WHERE place = 12 AND seq > last_seq - CASE room_id WHEN 1 THEN 1600 ELSE 200 END;
INSERT INTO saved_messages (room_id, seq, user_id) SELECT room_id, seq, other_id FROM history WHERE place = 10 ORDER BY message_id;

-- Tasks. Those in the last 80 messages of a room are open.
CREATE TEMP TABLE tasks AS SELECT *, seq > last_seq - 80 AS is_open FROM history WHERE place = 11 AND block % 4 = 0;
INSERT INTO message_changes (room_id, seq, rev, extras)
SELECT room_id, seq, rev, jsonb_build_object('request', jsonb_build_object('kind', 'TASK', 'requester', user_id, 'assignees',
  jsonb_build_array(CASE WHEN is_open THEN jsonb_build_array(other_id, 'OPEN') ELSE jsonb_build_array(other_id, 'DONE', pg_temp.millis(at)) END)))
FROM tasks;
INSERT INTO request_entries (room_id, seq, assignee_id, user_id, state, since)
SELECT room_id, seq, 0, user_id, CASE WHEN is_open THEN 'awaited' ELSE 'finished' END, at FROM tasks
UNION ALL SELECT room_id, seq, other_id, other_id, 'owed', at FROM tasks WHERE is_open
UNION ALL SELECT room_id, seq, 0, user_id, 'announced', at FROM history WHERE place = 11 AND block % 4 = 3 AND at > now() - interval '30 days';

-- Notes, each with five versions
INSERT INTO message_changes (room_id, seq, rev, edited_at, extras)
SELECT room_id, seq, rev, at, jsonb_build_object('note', jsonb_build_object('editor', other_id, 'coedited', true)) FROM history WHERE place = 11 AND block % 4 = 1;
INSERT INTO note_versions (room_id, seq, rev, user_id, edited_at, content)
SELECT room_id, seq, rev - age, other_id, at, repeat('An earlier version of the note. ', 10) FROM history, generate_series(4, 0, -1) age
WHERE place = 11 AND block % 4 = 1 ORDER BY message_id, age DESC;

-- Drafts, scheduled messages and series
INSERT INTO drafts (user_id, room_id, thread_seq, rev, body, file_ids, device_ids, write_seqs)
SELECT owner_id, room_id, 0, room_id, '{"content": "A draft"}', '{}', '{}', '{}' FROM plan WHERE room_id % 5 = 3;
INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, repeat_after, body, file_ids)
SELECT room_id, owner_id, client_id, now() + interval '300 days', CASE WHEN repeats THEN now() END,
  jsonb_build_object('content', 'Stand-up', 'client_id', client_id) || CASE WHEN repeats THEN
    '{"repeat": {"kind": "working_days", "time": "09:30", "time_zone": "UTC", "start_date": "2027-01-01", "on_day_off": "skip"}}' ELSE '{}' END::jsonb, '{}'
FROM (SELECT *, gen_random_uuid() AS client_id, room_id % 2 = 1 AS repeats FROM plan WHERE room_id % 5 = 1) scheduled;

-- Accounts
INSERT INTO profiles (user_id, status_text, department, job_key)
SELECT id, 'Busy', name, E'\n' || name || E'\n' FROM people, LATERAL (SELECT (ARRAY['sales', 'support', 'legal'])[1 + id % 3] AS name) named;
INSERT INTO external_ids (kind, external_id, id)
SELECT 'user', 'user-' || id, id FROM people WHERE id % 2 = 1 UNION ALL SELECT 'room', 'room-' || room_id, room_id FROM plan WHERE room_type = 'group';
INSERT INTO refresh_families (family_id, user_id, device_id, created_at) SELECT 3 * id + device, id, 'device' || device, now() FROM people, generate_series(0, 2) device WHERE id <> 2;
INSERT INTO refresh_tokens SELECT md5(family_id::text), family_id, now() + interval '30 days' FROM refresh_families WHERE device_id LIKE 'device%';
INSERT INTO device_cursors (user_id, device_id, room_id, last_seq) SELECT user_id, 'device0', room_id, read_seq FROM room_members;
INSERT INTO push_devices (user_id, device_id, kind, address, language, created_at) SELECT id, 'device0', 'log', id, 'en', at FROM people WHERE id <> 2;
INSERT INTO user_blocks SELECT id, id + 7, at FROM people, size WHERE id % 50 = 1 AND id + 7 <= users;
INSERT INTO user_activity (user_id, days, last_seen_at)
SELECT id, (SELECT range_agg(daterange(current_date - 7 * week - 5, current_date - 7 * week)) FROM generate_series(0, 55) week), now() FROM people;
INSERT INTO usage_days (day, active_users, messages) SELECT at::date, count(DISTINCT user_id), count(*) FROM history GROUP BY 1 ON CONFLICT DO NOTHING;

-- User groups. Group 1 has all users.
INSERT INTO user_groups (group_id, handle, handle_key, name, source, search_key)
SELECT id, 'group' || id, 'group' || id, 'group ' || id, 'local', E'\ngroup ' || id || E'\n' FROM people, size WHERE id <= users / 20;
INSERT INTO group_members SELECT 1, id FROM people WHERE id <> 2 UNION ALL SELECT 2 + id % (users / 20 - 1), id FROM people, size WHERE id <> 2;

-- Integrations and custom emoji
INSERT INTO bots (user_id, rights, commands, created_at) VALUES (2, '{read,write}', '[]', now());
INSERT INTO webhooks (webhook_id, hash, room_id, name, made_by, created_at) SELECT room_id, room_id, room_id, 'Alerts', owner_id, now() FROM plan WHERE room_type <> 'direct';
INSERT INTO room_addresses (webhook_id, token, assigned_at, language) SELECT webhook_id, webhook_id, created_at, 'en' FROM webhooks WHERE room_id % 2 = 1;
INSERT INTO emoji SELECT 'emoji' || id, md5(id::text), 'image/png', '', id, at FROM people WHERE id % 10 = 0;

-- Moderation and the audit log
INSERT INTO reports (report_id, room_id, seq, message_id, author_id, message_type, content, accepted_at, reporter_id, state, created_at)
SELECT message_id, room_id, seq, message_id, user_id, 'text', 'Reported', at, other_id, CASE WHEN block % 3 = 0 THEN 'open' ELSE 'closed' END, at
FROM history WHERE place = 19 AND pg_temp.pick(room_id, block, 20) = 0;
INSERT INTO audit_log (at, user_id, action, target, address, operation, room_ids)
SELECT now() - (now() - at) / 4, user_id, CASE place WHEN 1 THEN 'user_banned' ELSE 'signed_in' END, other_id, '192.0.2.1', 'POST /auth/login',
  CASE place WHEN 1 THEN ARRAY[room_id] ELSE '{}' END
FROM history WHERE place <= 4 ORDER BY message_id;

-- The background jobs have processed the history.
INSERT INTO usage_cursors (room_id, seq) SELECT room_id, last_seq FROM rooms;
INSERT INTO followers (name, room_id, seq, rev) SELECT 'push', room_id, last_seq, last_rev FROM rooms;
INSERT INTO missed_message_checkpoints (room_id, seq, rev) SELECT room_id, last_seq, last_rev FROM rooms;
