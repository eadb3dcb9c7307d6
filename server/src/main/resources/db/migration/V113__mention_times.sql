-- An imported message has a new ID and an old time, so the list of mentions is ordered by time.
COMMENT ON COLUMN mentions.sent_at IS 'The time of the message.';

CREATE FUNCTION default_mention_time() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.sent_at := coalesce((SELECT accepted_at FROM messages WHERE room_id = NEW.room_id AND seq = NEW.seq), date_trunc('milliseconds', now()));
  RETURN NEW;
END
$$;
CREATE TRIGGER user_mentioned BEFORE INSERT ON mentions
  FOR EACH ROW WHEN (NEW.user_id > 0 AND NEW.sent_at IS NULL) EXECUTE FUNCTION default_mention_time();
COMMENT ON TRIGGER user_mentioned ON mentions IS 'Copies the time of the message, unless the insert has set it.';
