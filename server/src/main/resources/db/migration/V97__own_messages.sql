-- A user's own messages do not count as unread.
ALTER TABLE rooms ADD COLUMN own_unread_until timestamptz DEFAULT now();
ALTER TABLE rooms ALTER COLUMN own_unread_until DROP DEFAULT;
COMMENT ON COLUMN rooms.own_unread_until IS 'The time of the upgrade to 0.4.0, which changes no unread count: earlier messages still count for their authors. Null in newer rooms.';

ALTER TABLE remote_authors ADD COLUMN recent_seqs bigint[];
COMMENT ON COLUMN remote_authors.recent_seqs IS 'The author''s newest 100 to 150 messages in Cassandra, newest first, for unread counts.';

-- Counts a member's own messages in (after_seq, up_to], except those that skipped_messages counts. No index has an author's messages
-- in order, because every send would pay for it. So this reads the smaller set: the member's messages if they are few, or else the range,
-- of which it checks the newest 1,000. ORDER BY and adding zero select the index.
CREATE FUNCTION own_messages(room bigint, member bigint, after_seq bigint, up_to bigint) RETURNS bigint
LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
DECLARE
  few CONSTANT integer := 20;
  seqs bigint[];
BEGIN
  IF up_to - after_seq > few THEN
    seqs := ARRAY(SELECT seq FROM messages WHERE room_id = room AND user_id = member ORDER BY client_id LIMIT 20);
  END IF;
  IF seqs IS NULL OR cardinality(seqs) = few THEN
    seqs := ARRAY(
      SELECT seq FROM messages
      WHERE room_id = room AND seq > greatest(after_seq, up_to - 1000) AND seq <= up_to AND user_id + 0 = member ORDER BY seq);
  END IF;
  seqs := seqs || (SELECT recent_seqs FROM remote_authors WHERE room_id = room AND user_id = member);
  IF after_seq >= ALL (seqs) THEN
    RETURN 0;
  END IF;
  RETURN (
    SELECT count(DISTINCT own.seq) FROM rooms r, unnest(seqs) AS own (seq)
    WHERE r.room_id = room AND own.seq > greatest(after_seq, r.expired_seq) AND own.seq <= up_to
      AND (NOT r.has_details OR NOT EXISTS (
        SELECT FROM message_changes WHERE room_id = room AND seq = own.seq AND (deleted OR skipped IS NOT NULL) OFFSET 0))
      AND (r.own_unread_until IS NULL OR NOT EXISTS (
        SELECT FROM messages WHERE room_id = room AND seq = own.seq AND accepted_at < r.own_unread_until OFFSET 0)));
END
$$;

-- A follower's own reply is after the read marker if it was scheduled, or if the follower marked an earlier one as unread.
CREATE FUNCTION reply_authors(room bigint, thread bigint, after_seq bigint) RETURNS TABLE (seq bigint, author_id bigint) LANGUAGE sql STABLE AS $$
  SELECT c.seq, coalesce(c.sent_by, (SELECT m.user_id FROM messages m WHERE m.room_id = room AND m.seq = c.seq))
  FROM message_changes c WHERE c.room_id = room AND c.thread_seq = thread AND c.seq > after_seq AND NOT c.deleted AND c.quiet IS NOT TRUE
$$;

-- As in V89, without each follower's own replies.
CREATE OR REPLACE FUNCTION update_thread_followers() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  counted_seq bigint := CASE WHEN NEW.replies[1] > OLD.replies[1] THEN OLD.replies[2] ELSE 0 END;
  seqs bigint[];
  authors bigint[];
BEGIN
  SELECT coalesce(array_agg(seq ORDER BY seq), '{}'), coalesce(array_agg(author_id ORDER BY seq), '{}') INTO seqs, authors
  FROM reply_authors(NEW.room_id, NEW.seq, counted_seq);
  -- width_bucket is a binary search: it returns how many of the replies the follower has read.
  UPDATE thread_followers SET last_reply_ms = NEW.replies[3],
    unread_replies = CASE WHEN counted_seq > 0 THEN unread_replies ELSE 0 END
      + cardinality(array_remove(authors[width_bucket(read_seq, seqs) + 1:], user_id))
  WHERE room_id = NEW.room_id AND thread_seq = NEW.seq AND follows;
  RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION load_thread_state() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' THEN
    PERFORM FROM rooms WHERE room_id = NEW.room_id FOR NO KEY UPDATE;
  END IF;
  SELECT (SELECT replies[3] FROM message_changes WHERE NEW.follows AND room_id = NEW.room_id AND seq = NEW.thread_seq), count(*)
  INTO NEW.last_reply_ms, NEW.unread_replies
  FROM reply_authors(NEW.room_id, NEW.thread_seq, NEW.read_seq) WHERE NEW.follows AND author_id IS DISTINCT FROM NEW.user_id;
  RETURN NEW;
END
$$;
COMMENT ON COLUMN thread_followers.unread_replies IS 'The replies of other users after read_seq that are neither deleted nor silent. 0 unless the user follows.';
