-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO saved_messages (room_id, seq, user_id) SELECT 1, id, CASE WHEN id % 4 = 1 THEN $me ELSE id END FROM ids;
