-- Creates two roles, so that a compromised server can neither drop a table nor read a file:
--   kodama_owner    owns the schema; used only by `kodama migrate` and `kodama move`
--   kodama          used by the servers; may only read and change rows
-- Run with psql 14 or newer in Kodama's database, as a superuser or a role with CREATEROLE. The official PostgreSQL
-- image does so for every file in /docker-entrypoint-initdb.d. Run it again to change the passwords, which are read
-- from the files named by KODAMA_DB_OWNER_PASSWORD_FILE and KODAMA_DB_PASSWORD_FILE.
-- For other role names: -v owner=… -v servers=…
\set ON_ERROR_STOP on
\if :{?owner}
\else
\set owner kodama_owner
\endif
\if :{?servers}
\else
\set servers kodama
\endif
\set owner_password `cat "$KODAMA_DB_OWNER_PASSWORD_FILE"`
\set password `cat "$KODAMA_DB_PASSWORD_FILE"`

SELECT :'owner_password' = '' OR :'password' = '' AS missing \gset
\if :missing
SELECT 'KODAMA_DB_OWNER_PASSWORD_FILE and KODAMA_DB_PASSWORD_FILE must name files with passwords'::int;
\endif

SELECT current_database() AS database, rolsuper AS super FROM pg_roles WHERE rolname = current_user \gset

\if :super
-- Disable statement logging, because the statements below contain passwords.
SET log_statement = 'none';
SET log_min_duration_statement = -1;
SET log_min_error_statement = 'panic';
\endif

SELECT format('CREATE ROLE %I', name) FROM unnest(ARRAY[:'owner', :'servers']) AS name
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = name) \gexec

ALTER ROLE :"owner" LOGIN NOCREATEDB NOCREATEROLE PASSWORD :'owner_password';
ALTER ROLE :"servers" LOGIN NOCREATEDB NOCREATEROLE PASSWORD :'password';

\if :super
\else
-- A non-superuser can grant privileges only for a role of which it is a member.
GRANT :"owner" TO CURRENT_USER;
\endif

REVOKE ALL ON DATABASE :"database" FROM PUBLIC;
GRANT CONNECT ON DATABASE :"database" TO :"owner", :"servers";
REVOKE ALL ON SCHEMA public FROM PUBLIC;
GRANT USAGE, CREATE ON SCHEMA public TO :"owner";
GRANT USAGE ON SCHEMA public TO :"servers";
ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" IN SCHEMA public
  GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO :"servers";
ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" IN SCHEMA public GRANT USAGE ON SEQUENCES TO :"servers";
-- Objects that the owner has already created.
GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO :"servers";
GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO :"servers";
