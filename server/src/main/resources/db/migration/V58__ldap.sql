-- The accounts that an LDAP directory manages.
CREATE TABLE ldap_users (
  user_id       bigint  PRIMARY KEY REFERENCES users ON DELETE CASCADE,
  external_id   text    NOT NULL UNIQUE,        -- entryUUID, or objectGUID in hexadecimal
  login         text    NOT NULL,               -- the name in the directory, which need not be a valid username
  suspended     boolean NOT NULL DEFAULT false, -- a sync deactivated the account, so a sync may reactivate it
  fallback_hash text                            -- an administrator's last verified password, for directory outages
);

-- At most one row: the lease of the running sync, and the latest reports as JSON.
CREATE TABLE ldap_sync (
  singleton    boolean PRIMARY KEY DEFAULT true CHECK (singleton),
  lease_owner  text,
  lease_until  timestamptz,
  synced_at    timestamptz, -- null: a sync is due
  last_sync    text,
  last_dry_run text
);
