-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, body, file_ids)
SELECT 1, user_id, gen_random_uuid(), at + interval '7 days', jsonb_build_object('content', 'later', 'client_id', gen_random_uuid()), '{}' FROM owners;
INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, repeat_after, body, file_ids)
SELECT 1, user_id, gen_random_uuid(), at + interval '8 days', at, jsonb_build_object('content', 'stand-up', 'client_id', gen_random_uuid(), 'repeat',
  '{"kind": "working_days", "time": "09:30", "time_zone": "UTC", "start_date": "2027-01-01", "on_day_off": "skip"}'::jsonb), '{}' FROM owners;
