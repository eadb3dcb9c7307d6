-- The backfills and indexes for V77 to V91.

CALL backfill('user_erasures', 'users', 'former', $$
  INSERT INTO user_erasures (user_id, due_at) SELECT user_id, now() FROM users WHERE ctid = ANY ($1) ON CONFLICT DO NOTHING
$$);

-- The memberships that an identity provider granted were stored like direct ones.
CALL backfill('membership_sources', 'room_members', $$
  left_at IS NULL AND NOT via_group
  AND EXISTS (SELECT FROM identities i WHERE i.user_id = room_members.user_id AND room_members.room_id = ANY (i.room_ids))
$$, $$
  UPDATE room_members SET via_group = true WHERE ctid = ANY ($1)
$$);

-- Includes the rows that a new reply has updated, because its trigger only adds to the count.
CALL backfill('followed_thread_state', 'thread_followers', 'follows', $$
  UPDATE thread_followers f
  SET last_reply_ms = (SELECT replies[3] FROM message_changes WHERE room_id = f.room_id AND seq = f.thread_seq),
    unread_replies = (SELECT count(*) FROM counted_replies(f.room_id, f.thread_seq, f.read_seq))
  WHERE ctid = ANY ($1)
$$);

CALL backfill('mention_times', 'mentions', 'user_id = 0 AND is_on AND sent_at IS NULL', $$
  UPDATE mentions n SET (sent_at, author_id) = (SELECT accepted_at, user_id FROM messages WHERE room_id = n.room_id AND seq = n.seq)
  WHERE ctid = ANY ($1)
$$);

CREATE INDEX CONCURRENTLY IF NOT EXISTS thread_followers_by_room ON thread_followers (user_id, room_id, last_reply_ms, thread_seq) WHERE follows;
CREATE INDEX CONCURRENTLY IF NOT EXISTS thread_followers_recent ON thread_followers (user_id, last_reply_ms, room_id, thread_seq)
  WHERE last_reply_ms IS NOT NULL;
CREATE INDEX CONCURRENTLY IF NOT EXISTS thread_followers_unread ON thread_followers (user_id, room_id) WHERE unread_replies > 0;
DROP INDEX CONCURRENTLY IF EXISTS thread_followers_user;
ANALYZE thread_followers;

CREATE INDEX CONCURRENTLY IF NOT EXISTS mentions_of_all_members ON mentions (room_id, message_id, sent_at) WHERE is_on AND user_id = 0;
DROP INDEX CONCURRENTLY IF EXISTS mentions_of_all;

CREATE INDEX CONCURRENTLY IF NOT EXISTS users_admins ON users (user_id) WHERE is_admin;
CREATE INDEX CONCURRENTLY IF NOT EXISTS users_profile_xid ON users (profile_xid) WHERE profile_xid IS NOT NULL;

CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_by_actor ON audit_log (user_id, action, at) WHERE user_id IS NOT NULL AND operation IS NOT NULL;
CREATE INDEX CONCURRENTLY IF NOT EXISTS audit_log_by_time ON audit_log USING brin (at) WITH (autosummarize = on);
