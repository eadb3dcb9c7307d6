-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO assistant_tokens (token_id, hash, user_id, name, created_at) SELECT 2 * $n + id, id, user_id, 'assistant', at FROM owners WHERE id % 2 = 0;
