-- QR sign-in codes. A session has at most one, so expired codes need no sweep: they are deleted with their session.
CREATE TABLE sign_in_codes (
  family_id  bigint      PRIMARY KEY REFERENCES refresh_families ON DELETE CASCADE,
  hash       text        NOT NULL UNIQUE, -- SHA-256, base64url
  epoch      bigint      NOT NULL,        -- the user's credential epoch at creation
  expires_at timestamptz NOT NULL
);
