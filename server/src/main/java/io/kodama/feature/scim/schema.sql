-- The current database objects of feature.scim. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- The SCIM attributes of provisioned accounts.
CREATE TABLE scim_users (
  user_id bigint NOT NULL,
  user_name_key text,
  attributes jsonb,
  search jsonb,
  modified_at timestamptz NOT NULL,
  -- The externalId before a SCIM DELETE, which identifies a returning user.
  deleted_external_id text,
  -- The modified_at of the attributes that were last copied to the profile. A server of 0.4.0 does not set it.
  copied_version timestamptz,
  CONSTRAINT scim_users_pkey PRIMARY KEY (user_id),
  CONSTRAINT scim_users_user_name_key_key UNIQUE (user_name_key),
  CONSTRAINT scim_users_user_id_fkey FOREIGN KEY (user_id) REFERENCES users(user_id) ON DELETE CASCADE
);
CREATE INDEX scim_users_not_copied ON scim_users (user_id) WHERE copied_version IS DISTINCT FROM modified_at;
CREATE INDEX scim_users_search ON scim_users USING gin (search jsonb_path_ops) WITH (fastupdate=off);
