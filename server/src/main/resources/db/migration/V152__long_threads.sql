-- Bounds the cost of threads with many replies or followers. Triggers maintain all of it, so earlier releases can keep writing.

-- Many replies: counts read blocks of replies instead of single ones.

CREATE TABLE reply_blocks (
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  first_seq bigint NOT NULL,
  covered_seq bigint NOT NULL,
  seqs bigint[] NOT NULL,
  author_ids bigint[] NOT NULL,
  PRIMARY KEY (room_id, thread_seq, first_seq),
  FOREIGN KEY (room_id, thread_seq) REFERENCES message_changes ON DELETE CASCADE
) WITH (fillfactor = 50);
COMMENT ON TABLE reply_blocks IS 'The replies of long threads that are neither deleted nor silent, for unread counts. Owner: core.store.';
COMMENT ON COLUMN reply_blocks.first_seq IS 'The block has the replies from here up to the next block. 0 in the first block.';
COMMENT ON COLUMN reply_blocks.covered_seq IS 'In the last block: later replies are in no block yet.';
COMMENT ON COLUMN reply_blocks.seqs IS 'At most 112, so that the row is stored inline. Ascending.';

CREATE FUNCTION pack_replies(room bigint, thread bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  size CONSTANT integer := 112;
  newest CONSTANT bigint := (SELECT seq FROM message_changes WHERE room_id = room AND thread_seq = thread ORDER BY seq DESC LIMIT 1);
  last reply_blocks;
  all_seqs bigint[];
  all_authors bigint[];
BEGIN
  SELECT * INTO last FROM reply_blocks WHERE room_id = room AND thread_seq = thread ORDER BY first_seq DESC LIMIT 1;
  IF newest > coalesce(last.covered_seq, 0) THEN
    SELECT last.seqs || coalesce(array_agg(seq ORDER BY seq), '{}'), last.author_ids || coalesce(array_agg(author_id ORDER BY seq), '{}')
    INTO all_seqs, all_authors FROM reply_authors(room, thread, coalesce(last.covered_seq, 0));
    INSERT INTO reply_blocks (room_id, thread_seq, first_seq, covered_seq, seqs, author_ids)
    SELECT room, thread, CASE i WHEN 1 THEN coalesce(last.first_seq, 0) ELSE all_seqs[i] END, newest,
      all_seqs[i : i + size - 1], all_authors[i : i + size - 1]
    FROM generate_series(1, greatest(1, cardinality(all_seqs)), size) i
    ON CONFLICT (room_id, thread_seq, first_seq) DO UPDATE
    SET covered_seq = excluded.covered_seq, seqs = excluded.seqs, author_ids = excluded.author_ids;
  END IF;
END
$$;
COMMENT ON FUNCTION pack_replies IS 'Adds the newest replies to reply_blocks. The root''s row of message_changes must be locked. Owner: core.store.';

CREATE FUNCTION unpack_reply() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  -- The backfill packs replies without the room's lock.
  PERFORM FROM message_changes WHERE room_id = OLD.room_id AND seq = OLD.thread_seq FOR NO KEY UPDATE;
  UPDATE reply_blocks SET seqs = array_remove(seqs, OLD.seq),
    author_ids = author_ids[: array_position(seqs, OLD.seq) - 1] || author_ids[array_position(seqs, OLD.seq) + 1 :]
  WHERE room_id = OLD.room_id AND thread_seq = OLD.thread_seq AND OLD.seq = ANY (seqs) AND first_seq = (
    SELECT first_seq FROM reply_blocks WHERE room_id = OLD.room_id AND thread_seq = OLD.thread_seq AND first_seq <= OLD.seq
    ORDER BY first_seq DESC LIMIT 1);
  RETURN NEW;
END
$$;
COMMENT ON FUNCTION unpack_reply IS 'Owner: core.store.';
CREATE TRIGGER message_reply_deleted BEFORE UPDATE OF deleted ON message_changes
  FOR EACH ROW WHEN (NEW.deleted AND NOT OLD.deleted AND OLD.thread_seq IS NOT NULL) EXECUTE FUNCTION unpack_reply();
COMMENT ON TRIGGER message_reply_deleted ON message_changes IS 'No writer leaves a deleted reply in reply_blocks. Purpose: invariant.';

CREATE FUNCTION reply_blocks_after(room bigint, thread bigint, after_seq bigint) RETURNS TABLE (seqs bigint[], author_ids bigint[])
LANGUAGE sql STABLE AS $$
  WITH packed AS (
    SELECT * FROM reply_blocks WHERE room_id = room AND thread_seq = thread AND first_seq >= coalesce((
      SELECT first_seq FROM reply_blocks WHERE room_id = room AND thread_seq = thread AND first_seq <= after_seq
      ORDER BY first_seq DESC LIMIT 1), 0))
  SELECT seqs[width_bucket(after_seq, seqs) + 1 :], author_ids[width_bucket(after_seq, seqs) + 1 :] FROM packed
  UNION ALL
  SELECT ARRAY[r.seq], ARRAY[r.author_id]
  FROM (SELECT greatest(after_seq, max(covered_seq)) AS seq FROM packed) covered
  CROSS JOIN LATERAL (SELECT * FROM reply_authors(room, thread, covered.seq) OFFSET 0) r
$$;
COMMENT ON FUNCTION reply_blocks_after IS 'Returns the replies of reply_authors, as arrays. Owner: core.store.';

CREATE FUNCTION count_unread_replies(room bigint, thread bigint, member bigint, after_seq bigint) RETURNS integer
LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (SELECT coalesce(sum(cardinality(array_remove(author_ids, member))), 0) FROM reply_blocks_after(room, thread, after_seq));
END
$$;
COMMENT ON FUNCTION count_unread_replies IS 'Owner: core.store.';

CREATE OR REPLACE FUNCTION load_thread_state() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  summary bigint[];
BEGIN
  IF TG_OP = 'INSERT' THEN
    PERFORM FROM rooms WHERE room_id = NEW.room_id FOR NO KEY UPDATE;
  END IF;
  SELECT replies INTO summary FROM message_changes WHERE NEW.follows AND room_id = NEW.room_id AND seq = NEW.thread_seq;
  NEW.last_reply_ms := summary[3];
  NEW.unread_replies := CASE WHEN summary[2] > NEW.read_seq
    THEN count_unread_replies(NEW.room_id, NEW.thread_seq, NEW.user_id, NEW.read_seq) ELSE 0 END;
  RETURN NEW;
END
$$;

-- The statement for the author of a reply sets both columns itself.
CREATE OR REPLACE TRIGGER thread_follower_added BEFORE INSERT ON thread_followers
  FOR EACH ROW WHEN (NEW.follows AND NEW.last_reply_ms IS NULL) EXECUTE FUNCTION load_thread_state();
CREATE OR REPLACE TRIGGER thread_follower_changed BEFORE UPDATE OF follows, read_seq ON thread_followers
  FOR EACH ROW WHEN ((OLD.follows <> NEW.follows OR NEW.follows AND OLD.read_seq <> NEW.read_seq)
    AND OLD.last_reply_ms IS NOT DISTINCT FROM NEW.last_reply_ms) EXECUTE FUNCTION load_thread_state();

-- Many followers: a reply marks the thread as outdated instead of updating each of them.

CREATE TABLE large_threads (
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  follower_ids bigint[] NOT NULL,
  PRIMARY KEY (room_id, thread_seq)
);
COMMENT ON TABLE large_threads IS 'The followers of each thread that has had more than 16, in one row. Owner: core.store.';

CREATE TABLE outdated_threads (
  room_id bigint NOT NULL,
  thread_seq bigint NOT NULL,
  changed_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (room_id, thread_seq)
);
COMMENT ON TABLE outdated_threads IS 'Large threads with recent replies, whose last_reply_ms and unread_replies in thread_followers are not valid. Owner: core.store.';

CREATE FUNCTION detect_large_thread(room bigint, thread bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM thread_followers WHERE room_id = room AND thread_seq = thread AND follows OFFSET 16) THEN
    RETURN false;
  END IF;
  -- Unfollowing does not lock the room, so the rows are locked.
  INSERT INTO large_threads (room_id, thread_seq, follower_ids)
  VALUES (room, thread, ARRAY(SELECT user_id FROM thread_followers WHERE room_id = room AND thread_seq = thread AND follows FOR SHARE))
  ON CONFLICT DO NOTHING;
  RETURN true;
END
$$;
COMMENT ON FUNCTION detect_large_thread IS 'Returns whether a thread has many followers, and then adds it to large_threads. Owner: core.store.';

CREATE FUNCTION list_follower() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT NEW.follows THEN
    UPDATE large_threads SET follower_ids = array_remove(follower_ids, NEW.user_id) WHERE room_id = NEW.room_id AND thread_seq = NEW.thread_seq;
    RETURN NULL;
  END IF;
  PERFORM FROM large_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.thread_seq;
  IF FOUND OR detect_large_thread(NEW.room_id, NEW.thread_seq) THEN
    UPDATE large_threads SET follower_ids = follower_ids || NEW.user_id
    WHERE room_id = NEW.room_id AND thread_seq = NEW.thread_seq AND NEW.user_id <> ALL (follower_ids);
  END IF;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION list_follower IS 'Owner: core.store.';
CREATE TRIGGER large_thread_follower_added AFTER INSERT ON thread_followers FOR EACH ROW WHEN (NEW.follows) EXECUTE FUNCTION list_follower();
COMMENT ON TRIGGER large_thread_follower_added ON thread_followers IS 'Keeps large_threads equal to the followers. Purpose: invariant.';
CREATE TRIGGER large_thread_follower_changed AFTER UPDATE OF follows ON thread_followers
  FOR EACH ROW WHEN (OLD.follows <> NEW.follows) EXECUTE FUNCTION list_follower();
COMMENT ON TRIGGER large_thread_follower_changed ON thread_followers IS 'Keeps large_threads equal to the followers. Purpose: invariant.';

CREATE FUNCTION unlist_followers() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  thread record;
BEGIN
  FOR thread IN SELECT room_id, thread_seq, array_agg(user_id) AS user_ids FROM gone GROUP BY 1, 2 ORDER BY 1, 2 LOOP
    UPDATE large_threads SET follower_ids = ARRAY(SELECT unnest(follower_ids) EXCEPT SELECT unnest(thread.user_ids))
    WHERE room_id = thread.room_id AND thread_seq = thread.thread_seq;
    DELETE FROM large_threads WHERE FOUND AND room_id = thread.room_id AND thread_seq = thread.thread_seq AND follower_ids = '{}';
  END LOOP;
  RETURN NULL;
END
$$;
COMMENT ON FUNCTION unlist_followers IS 'Owner: core.store.';
CREATE TRIGGER large_thread_followers_removed AFTER DELETE ON thread_followers REFERENCING OLD TABLE AS gone
  FOR EACH STATEMENT EXECUTE FUNCTION unlist_followers();
COMMENT ON TRIGGER large_thread_followers_removed ON thread_followers IS 'Keeps large_threads equal to the followers. Purpose: invariant.';

CREATE FUNCTION has_legacy_thread_readers() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name ~ '^kodama($| |-server($| )|/0\.[0-4]\.)');
END
$$;
COMMENT ON FUNCTION has_legacy_thread_readers IS 'Whether a process of 0.4.0 or earlier is connected. It ignores outdated_threads, and sends state frames to former members. Owner: core.store.';

CREATE FUNCTION recount_thread(room bigint, thread bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  reply_ms CONSTANT bigint := (SELECT replies[3] FROM message_changes WHERE room_id = room AND seq = thread);
  all_seqs bigint[];
  all_authors bigint[];
BEGIN
  SELECT coalesce(array_agg(seq ORDER BY seq), '{}'), coalesce(array_agg(author_id ORDER BY seq), '{}') INTO all_seqs, all_authors
  FROM reply_blocks_after(room, thread, 0), unnest(seqs, author_ids) AS r (seq, author_id);
  -- width_bucket is a binary search: it returns how many of the replies the follower has read.
  UPDATE thread_followers
  SET last_reply_ms = reply_ms, unread_replies = cardinality(array_remove(all_authors[width_bucket(read_seq, all_seqs) + 1 :], user_id))
  WHERE room_id = room AND thread_seq = thread AND follows;
END
$$;
COMMENT ON FUNCTION recount_thread IS 'Sets last_reply_ms and unread_replies of all followers. The room must be locked. Owner: core.store.';

CREATE OR REPLACE FUNCTION update_thread_followers() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  has_grown CONSTANT boolean := coalesce(NEW.replies[1], 0) > coalesce(OLD.replies[1], 0);
  seqs bigint[];
  authors bigint[];
  updated bigint;
BEGIN
  -- Leaves at most 15 replies of a long thread unpacked.
  IF NEW.replies[1] >= 32 AND NOT (has_grown AND NEW.replies[1] / 16 = coalesce(OLD.replies[1], 0) / 16) THEN
    PERFORM pack_replies(NEW.room_id, NEW.seq);
  END IF;
  IF EXISTS (SELECT FROM large_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.seq) THEN
    IF NOT has_legacy_thread_readers() THEN
      INSERT INTO outdated_threads (room_id, thread_seq) VALUES (NEW.room_id, NEW.seq)
      ON CONFLICT (room_id, thread_seq) DO UPDATE SET changed_at = excluded.changed_at;
      INSERT INTO change_log (topic, ids)
      SELECT 'state_threads', array_agg(ARRAY[user_id, room_id, 0]) FROM large_threads, unnest(follower_ids) AS user_id
      WHERE logs_private_state() AND room_id = NEW.room_id AND thread_seq = NEW.seq HAVING count(*) > 0;
      RETURN NULL;
    END IF;
    DELETE FROM outdated_threads WHERE room_id = NEW.room_id AND thread_seq = NEW.seq;
    IF FOUND THEN
      PERFORM recount_thread(NEW.room_id, NEW.seq);
      RETURN NULL;
    END IF;
  END IF;
  IF NOT has_grown THEN
    PERFORM recount_thread(NEW.room_id, NEW.seq);
    RETURN NULL;
  END IF;
  SELECT coalesce(array_agg(seq ORDER BY seq), '{}'), coalesce(array_agg(author_id ORDER BY seq), '{}') INTO seqs, authors
  FROM reply_authors(NEW.room_id, NEW.seq, coalesce(OLD.replies[2], 0));
  -- The row of the last reply's author is already current.
  UPDATE thread_followers SET last_reply_ms = NEW.replies[3],
    unread_replies = CASE WHEN OLD.replies IS NULL THEN 0 ELSE unread_replies END
      + cardinality(array_remove(authors[width_bucket(read_seq, seqs) + 1 :], user_id))
  WHERE room_id = NEW.room_id AND thread_seq = NEW.seq AND follows
    AND (read_seq < NEW.replies[2] OR last_reply_ms IS DISTINCT FROM NEW.replies[3]);
  -- The backfill omits threads without replies.
  GET DIAGNOSTICS updated = ROW_COUNT;
  IF updated > 16 AND OLD.replies IS NULL THEN
    PERFORM detect_large_thread(NEW.room_id, NEW.seq);
  END IF;
  RETURN NULL;
END
$$;

CREATE FUNCTION unread_threads(room bigint, member bigint) RETURNS bigint[] LANGUAGE plpgsql STABLE AS $$
DECLARE
  outdated CONSTANT bigint[] := ARRAY(SELECT thread_seq FROM outdated_threads WHERE room_id = room);
BEGIN
  RETURN ARRAY(
    SELECT thread_seq FROM thread_followers WHERE user_id = member AND room_id = room AND unread_replies > 0 AND thread_seq <> ALL (outdated)
    UNION ALL
    SELECT o.seq FROM unnest(outdated) AS o (seq)
    CROSS JOIN LATERAL (SELECT follows, read_seq FROM thread_followers WHERE room_id = room AND thread_seq = o.seq AND user_id = member OFFSET 0) f
    WHERE f.follows AND EXISTS (SELECT FROM reply_blocks_after(room, o.seq, f.read_seq) WHERE array_remove(author_ids, member) <> '{}'));
END
$$;
COMMENT ON FUNCTION unread_threads IS 'Returns the followed threads of a room that have unread replies. Owner: core.store.';

-- As in V97, but skips a final run of replies, and reads the details of consecutive own messages in one index scan.
CREATE OR REPLACE FUNCTION own_messages(room bigint, member bigint, after_seq bigint, up_to bigint) RETURNS bigint
LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
DECLARE
  few CONSTANT integer := 20;
  last_shown bigint;
  seqs bigint[];
BEGIN
  IF up_to - after_seq > few THEN
    seqs := ARRAY(SELECT seq FROM messages WHERE room_id = room AND user_id = member ORDER BY client_id LIMIT 20);
  END IF;
  IF seqs IS NULL OR cardinality(seqs) = few THEN
    IF up_to - after_seq > 200 THEN
      SELECT shown_seq INTO last_shown FROM message_changes WHERE room_id = room AND seq = up_to;
    END IF;
    seqs := ARRAY(
      SELECT seq FROM messages
      WHERE room_id = room AND seq > greatest(after_seq, up_to - 1000) AND seq <= least(up_to, last_shown) AND user_id + 0 = member ORDER BY seq);
  END IF;
  seqs := seqs || (SELECT recent_seqs FROM remote_authors WHERE room_id = room AND user_id = member);
  IF after_seq >= ALL (seqs) THEN
    RETURN 0;
  END IF;
  seqs := ARRAY(SELECT seq FROM unnest(seqs) AS seq WHERE seq > after_seq AND seq <= least(up_to, last_shown));
  RETURN (
    SELECT count(DISTINCT own.seq) FROM rooms r, unnest(seqs) AS own (seq)
    WHERE r.room_id = room AND own.seq > r.expired_seq
      AND (NOT r.has_details OR own.seq NOT IN (
        SELECT c.seq FROM unnest((SELECT range_agg(int8range(seq, seq + 1)) FROM unnest(seqs) AS seq)) AS run, LATERAL (
          SELECT seq FROM message_changes
          WHERE room_id = room AND seq >= lower(run) AND seq < upper(run) AND (deleted OR skipped IS NOT NULL) ORDER BY seq OFFSET 0) c))
      AND (r.own_unread_until IS NULL OR NOT EXISTS (
        SELECT FROM messages WHERE room_id = room AND seq = own.seq AND accepted_at < r.own_unread_until OFFSET 0)));
END
$$;
