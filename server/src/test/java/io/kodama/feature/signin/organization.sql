-- This feature's rows for ListScaleIT. See src/test/resources/db/organization.sql.
INSERT INTO second_steps SELECT id, 'secret', 0, at FROM ids WHERE id % 5 = 1;
INSERT INTO passkeys SELECT id, user_id, id, 'key', 0, false, 'laptop', at FROM owners WHERE id % 5 = 2;
INSERT INTO identities (identity_id, issuer, subject, user_id, provider, label, created_at) SELECT id, 'https://id.example', id, user_id, 'sso', 'Work', at
FROM owners WHERE id % 4 = 3;
INSERT INTO expected_identities (identity_id, provider, subject, user_id, created_at) SELECT $n + id, 'sso', id, id, at FROM ids WHERE id % 4 = 0;
