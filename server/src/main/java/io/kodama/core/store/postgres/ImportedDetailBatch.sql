-- name: begin_imported_details
-- Turns off the triggers message_mentions_added, thread_started and large_thread_follower_added.
SET LOCAL kodama.importing = 'on'

-- name: end_imported_details
SET LOCAL kodama.importing = 'off'

-- name: insert_imported_mentions
-- Position 0 is never unread. The row exists if the message also mentions one of the user's groups.
INSERT INTO mentions (room_id, seq, user_id, message_id, author_id, sent_at, position)
SELECT DISTINCT *, 0 FROM unnest(:mention_rooms::bigint[], :mention_seqs::bigint[], :mentioned_users::bigint[],
  :mention_messages::bigint[], :mention_authors::bigint[], :mention_times::timestamptz[])
ON CONFLICT (room_id, seq, user_id) DO UPDATE SET position = 0

-- name: insert_imported_reactions
INSERT INTO reactions (room_id, seq, user_id, reaction, rev, is_on)
SELECT *, true FROM unnest(:reacted_rooms::bigint[], :reacted_seqs::bigint[], :reacting_users::bigint[], :reactions::text[], :reacted_revs::bigint[])

-- name: insert_imported_followers
INSERT INTO thread_followers (user_id, room_id, thread_seq, read_seq, last_reply_ms, follows)
SELECT *, true FROM unnest(:followers::bigint[], :followed_rooms::bigint[], :followed_threads::bigint[], :read_seqs::bigint[], :reply_times::bigint[])
