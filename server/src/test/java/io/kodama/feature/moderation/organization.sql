-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO user_blocks SELECT user_id, id % $n + 1, at FROM owners WHERE id > 8;
INSERT INTO room_bans (room_id, user_id) SELECT CASE WHEN id % 100 = 50 THEN 1 ELSE 31 + id % ($n / 4) END, id FROM ids WHERE id % 2 = 0;
INSERT INTO reports (report_id, room_id, seq, message_id, author_id, message_type, content, accepted_at, reporter_id, state, created_at)
SELECT id, 1, id, 1000000 + id, id, 'text', 'text', at, id, CASE WHEN id % 10 = 0 THEN 'open' ELSE 'closed' END, at FROM ids WHERE id % 2 = 0;
