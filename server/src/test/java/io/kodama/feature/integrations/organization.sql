-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO bots (user_id, url, secret, rights, protocol, commands, created_at, features)
SELECT user_id, 'https://bot.example', 'secret', '{read,write}', 'slack', to_jsonb(ARRAY[ARRAY['run' || user_id, '', 'Runs']]), created_at,
  '{"shortcuts": [{"type": "global", "callback_id": "run", "name": "Run"}]}'
FROM users WHERE is_bot AND user_id <= $n;
INSERT INTO bot_tokens (token_id, hash, user_id) SELECT 4 * $n + user_id, user_id, user_id FROM bots;
INSERT INTO webhooks (webhook_id, hash, room_id, name, made_by, created_at) SELECT 5 * $n + id, id, id, 'hook', user_id, at FROM owners WHERE id <= $n / 2;
INSERT INTO listeners (listener_id, room_id, url, secret, made_by, created_at, done_seq, done_rev, due_at)
SELECT id, id, 'https://hook.example', 'secret', user_id, at, 0, 0, at FROM owners WHERE id <= $n / 2;
INSERT INTO untold (listener_id, seq, rev, given_up_at, error) SELECT listener_id, generate_series(1, 2), 0, created_at, 'timeout' FROM listeners;
