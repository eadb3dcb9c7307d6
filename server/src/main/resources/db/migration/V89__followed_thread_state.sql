-- Each follower's row holds what the room list and the thread list need, so that neither visits every followed thread.
-- Triggers maintain the columns, which also covers servers of the previous release.
ALTER TABLE thread_followers ADD COLUMN last_reply_ms bigint, ADD COLUMN unread_replies integer NOT NULL DEFAULT 0;
COMMENT ON COLUMN thread_followers.last_reply_ms IS 'The time of the newest reply, in Unix milliseconds. Null without replies, or unless the user follows.';
COMMENT ON COLUMN thread_followers.unread_replies IS 'The replies after read_seq that are neither deleted nor silent. 0 unless the user follows.';

CREATE FUNCTION counted_replies(room bigint, thread bigint, after_seq bigint) RETURNS TABLE (seq bigint) LANGUAGE sql STABLE AS $$
  SELECT seq FROM message_changes WHERE room_id = room AND thread_seq = thread AND seq > after_seq AND NOT deleted AND quiet IS NOT TRUE
$$;

-- A transaction that adds or deletes replies holds the room's lock, and writes the root's summary once, with or after the replies.
-- New replies are added to the counts. After a deletion, the thread is read once for all followers.
CREATE FUNCTION update_thread_followers() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  counted_seq bigint := CASE WHEN NEW.replies[1] > OLD.replies[1] THEN OLD.replies[2] ELSE 0 END;
  seqs bigint[] := ARRAY(SELECT seq FROM counted_replies(NEW.room_id, NEW.seq, counted_seq) ORDER BY seq);
BEGIN
  -- width_bucket is a binary search: it returns how many of the replies the follower has read.
  UPDATE thread_followers SET last_reply_ms = NEW.replies[3],
    unread_replies = CASE WHEN counted_seq > 0 THEN unread_replies ELSE 0 END + cardinality(seqs) - width_bucket(read_seq, seqs)
  WHERE room_id = NEW.room_id AND thread_seq = NEW.seq AND follows;
  RETURN NULL;
END
$$;
CREATE TRIGGER thread_started AFTER INSERT ON message_changes
  FOR EACH ROW WHEN (NEW.replies IS NOT NULL) EXECUTE FUNCTION update_thread_followers();
CREATE TRIGGER thread_replies_changed AFTER UPDATE OF replies ON message_changes
  FOR EACH ROW WHEN (OLD.replies IS DISTINCT FROM NEW.replies) EXECUTE FUNCTION update_thread_followers();

-- A concurrent reply cannot see a new follower, so following waits for the room's lock. Following is always an upsert, whose INSERT
-- trigger runs before it locks an existing row: the room comes first, as in a reply. Reading and unfollowing lock only their own row.
CREATE FUNCTION load_thread_state() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' THEN
    PERFORM FROM rooms WHERE room_id = NEW.room_id FOR NO KEY UPDATE;
  END IF;
  SELECT (SELECT replies[3] FROM message_changes WHERE NEW.follows AND room_id = NEW.room_id AND seq = NEW.thread_seq), count(*)
  INTO NEW.last_reply_ms, NEW.unread_replies
  FROM counted_replies(NEW.room_id, NEW.thread_seq, NEW.read_seq) WHERE NEW.follows;
  RETURN NEW;
END
$$;
CREATE TRIGGER thread_follower_added BEFORE INSERT ON thread_followers
  FOR EACH ROW WHEN (NEW.follows) EXECUTE FUNCTION load_thread_state();
CREATE TRIGGER thread_follower_changed BEFORE UPDATE OF follows, read_seq ON thread_followers
  FOR EACH ROW WHEN (OLD.follows <> NEW.follows OR NEW.follows AND OLD.read_seq <> NEW.read_seq) EXECUTE FUNCTION load_thread_state();

COMMENT ON TRIGGER thread_started ON message_changes IS 'Updates the followers of a thread after its first reply.';
COMMENT ON TRIGGER thread_replies_changed ON message_changes IS 'Updates the followers of a thread after replies are added or deleted.';
COMMENT ON TRIGGER thread_follower_added ON thread_followers IS 'Locks the room, and sets last_reply_ms and unread_replies.';
COMMENT ON TRIGGER thread_follower_changed ON thread_followers IS 'Recomputes last_reply_ms and unread_replies.';
