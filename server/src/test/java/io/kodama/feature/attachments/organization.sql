-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO files (file_id, room_id, user_id, seq, name, content_type, size, sha256, created_at)
SELECT id, CASE id % 2 WHEN 0 THEN 1 ELSE (id + 1) / 2 END, id, CASE id % 2 WHEN 0 THEN id ELSE 1 END, 'notes.txt', 'text/plain', id, sha256(''), at FROM ids WHERE id % 8 <> 7;
INSERT INTO file_figures SELECT 'room', room_id, count(*), sum(size) FROM files GROUP BY room_id UNION ALL SELECT 'person', user_id, 1, size FROM files;
