-- The accounts that a SCIM client manages. After a SCIM DELETE, the row remains without attributes.
CREATE TABLE scim_users (
  user_id       bigint PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  user_name_key text UNIQUE,                       -- userName in lowercase
  attributes    jsonb,                             -- as sent, except for active and password
  search        jsonb,                             -- the attributes as filters compare them
  modified_at   timestamptz NOT NULL
);
CREATE INDEX scim_users_search ON scim_users USING gin (search jsonb_path_ops) WITH (fastupdate = off);
