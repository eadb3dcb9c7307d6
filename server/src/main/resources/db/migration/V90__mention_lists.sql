-- @all applies only to the users who had joined by then. With its time in the index, a list skips the others without reading them.
ALTER TABLE mentions ADD COLUMN sent_at timestamptz;
COMMENT ON COLUMN mentions.sent_at IS 'The time of the message, for a mention of all members.';

CREATE FUNCTION load_mention_time() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  SELECT accepted_at, user_id INTO NEW.sent_at, NEW.author_id FROM messages WHERE room_id = NEW.room_id AND seq = NEW.seq;
  RETURN NEW;
END
$$;
CREATE TRIGGER all_members_mentioned BEFORE INSERT OR UPDATE OF is_on ON mentions
  FOR EACH ROW WHEN (NEW.user_id = 0 AND NEW.sent_at IS NULL) EXECUTE FUNCTION load_mention_time();
COMMENT ON TRIGGER all_members_mentioned ON mentions IS 'Copies the time and the author of the message.';

-- The result of member_mentions as rows of {seq, author_id, thread_seq}, newest first; null if there is none. PL/pgSQL is never
-- inlined, so the room list starts this plan only for rooms that have mentions.
CREATE FUNCTION unread_mentions(room bigint, member bigint, max_rows integer) RETURNS bigint[] LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (
    SELECT array_agg(ARRAY[n.seq, n.author_id, (SELECT thread_seq FROM message_changes WHERE room_id = room AND seq = n.seq)] ORDER BY n.seq DESC)
    FROM room_members p CROSS JOIN LATERAL (
      SELECT DISTINCT seq, author_id
      FROM member_mentions(room, member, p.joined_at, coalesce(p.mention_floor, p.read_seq), p.seen_mentions, max_rows)
      ORDER BY seq DESC LIMIT max_rows) n
    WHERE p.room_id = room AND p.user_id = member);
END
$$;
