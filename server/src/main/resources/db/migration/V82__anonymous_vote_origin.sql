-- Earlier votes have no credential and the first scope, so only the voter's sessions see them. Constant defaults rewrite no rows.
ALTER TABLE users ADD COLUMN vote_scope uuid DEFAULT '00000000-0000-0000-0000-000000000000';
ALTER TABLE message_responses ADD COLUMN vote_scope uuid DEFAULT '00000000-0000-0000-0000-000000000000', ADD COLUMN credential text;

COMMENT ON COLUMN users.vote_scope IS
  'Changes when another person may have gained access to the account. Null if its sessions do not share anonymous votes.';
COMMENT ON COLUMN message_responses.vote_scope IS 'The value of users.vote_scope at the time of the vote.';
COMMENT ON COLUMN message_responses.credential IS 'The ids of the session, token or API key that cast an anonymous vote. Not a secret.';
