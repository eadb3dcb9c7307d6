-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO note_versions (room_id, seq, rev, user_id, edited_at, content) SELECT 1, 1 + id / 50, id, user_id, at, 'text' FROM owners;
