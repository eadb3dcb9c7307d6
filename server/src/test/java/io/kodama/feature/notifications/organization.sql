-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO email_recipients (user_id, time_zone) SELECT id, 'UTC' FROM ids;
INSERT INTO push_devices (user_id, device_id, kind, address, language, created_at) SELECT user_id, 'device' || id, 'log', id, 'en', at FROM owners WHERE id % 2 = 0;
INSERT INTO notification_settings (user_id, notify, time_zone) SELECT id, 'all', 'UTC' FROM ids WHERE id % 2 = 0;
INSERT INTO notification_options (user_id, keywords) SELECT user_id, CASE WHEN id = 12 THEN '{release}'::text[] END FROM owners WHERE id >= 12;
INSERT INTO notification_rule_history (user_id, rule, valid_until) SELECT id, 'user_blocks', at FROM ids;
INSERT INTO followers (room_id, seq) SELECT room_id, last_seq FROM rooms;
INSERT INTO push_log SELECT id, 1, 'device' || id, '[]', at FROM ids;
