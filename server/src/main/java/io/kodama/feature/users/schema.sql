-- The current database objects of feature.users. The server never runs this file: change the schema with a migration.
-- Generated from a migrated database. Update with: ./kodama test reference -Dkodama.docs.write=true

-- Deleted users whose erasure must be repeated, to catch what concurrent requests or 0.3.0 and older left.
CREATE TABLE user_erasures (
  user_id bigint NOT NULL,
  due_at timestamptz NOT NULL,
  CONSTRAINT user_erasures_pkey PRIMARY KEY (user_id)
);

-- The derived columns by which administrators filter and sort users.
CREATE VIEW user_summaries AS
 SELECT u.user_id,
        CASE
            WHEN u.is_bot THEN 'bot'::text
            WHEN u.is_admin THEN 'admin'::text
            WHEN u.is_user_manager THEN 'user_manager'::text
            WHEN u.is_guest THEN 'guest'::text
            ELSE 'member'::text
        END AS role,
    (EXISTS ( SELECT
           FROM second_steps s
          WHERE s.user_id = u.user_id)) OR (EXISTS ( SELECT
           FROM passkeys p
          WHERE p.user_id = u.user_id)) AS two_factor,
        CASE
            WHEN (EXISTS ( SELECT
               FROM ldap_users l
              WHERE l.user_id = u.user_id)) THEN 'ldap'::text
            WHEN (EXISTS ( SELECT
               FROM scim_users s
              WHERE s.user_id = u.user_id)) THEN 'scim'::text
            WHEN (EXISTS ( SELECT
               FROM identities i
              WHERE i.user_id = u.user_id)) THEN 'sso'::text
            ELSE 'local'::text
        END AS source,
    GREATEST(a.last_seen_at, ( SELECT max(GREATEST(f.created_at, ( SELECT max(t.used_at) AS max
                   FROM refresh_tokens t
                  WHERE t.family_id = f.family_id))) AS max
           FROM refresh_families f
          WHERE f.user_id = u.user_id)) AS last_used_at
   FROM users u
     LEFT JOIN user_activity a USING (user_id);

CREATE FUNCTION queue_user_erasure()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO user_erasures (user_id, due_at) VALUES (NEW.user_id, now() + interval '1 minute') ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$function$;

-- Adds a deleted user to user_erasures. Purpose: cascade.
CREATE TRIGGER user_erasure_queued AFTER UPDATE OF former ON users
  FOR EACH ROW WHEN (new.former AND NOT old.former)
  EXECUTE FUNCTION queue_user_erasure();
