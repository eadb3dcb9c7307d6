-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO slack_unsupported_methods SELECT user_id, 'stars.list', 1, created_at FROM bots;
INSERT INTO bot_views (view_id, bot_id, user_id, root_id, tab_id, source, content)
SELECT id, 24, user_id, id, 'tab', '{}', '{"title": "Form", "blocks": []}' FROM owners WHERE id >= 12;
INSERT INTO agent_threads (room_id, thread_seq, user_id, title) SELECT 1, id, 24, 'question' FROM ids;
