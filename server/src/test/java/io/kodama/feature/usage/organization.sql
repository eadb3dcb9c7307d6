-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO user_activity SELECT id, datemultirange(daterange(current_date - 1, current_date + 1)), at FROM ids;
INSERT INTO usage_days SELECT current_date - id::integer, 1, 1, 1, 1 FROM ids WHERE id <= 400;
INSERT INTO usage_cursors SELECT room_id, last_seq FROM rooms WHERE last_seq > 0;
