CREATE FUNCTION request_responders(extras jsonb) RETURNS bigint[] LANGUAGE sql IMMUTABLE AS $$
  SELECT ARRAY(
    SELECT (assignee ->> 0)::bigint FROM jsonb_array_elements(extras #> '{request,assignees}') assignee
    WHERE assignee ->> 1 IN ('DONE', 'APPROVED', 'DECLINED'))
$$;
COMMENT ON FUNCTION request_responders IS 'The assignees who have finished, approved or declined a request. Their holds cover its message. Owner: feature.compliance.';

CREATE OR REPLACE FUNCTION hold_message(m messages, c message_changes, is_removed boolean) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF m.message_type <> 'deleted' AND is_text_held(m.room_id, m.user_id || request_responders(c.extras)) THEN
    INSERT INTO held_messages (room_id, seq, message_id, user_id, message_type, content, accepted_at, snapshot)
    VALUES (m.room_id, m.seq, m.message_id, m.user_id, m.message_type, m.content, m.accepted_at, message_snapshot(m.client_id, c));
  END IF;
  IF is_removed AND c.rev IS NOT NULL THEN
    INSERT INTO held_responses (room_id, seq, author_id, user_id, kind, choices, rev)
    SELECT c.room_id, c.seq, m.user_id, r.* FROM named_responses(c) r WHERE is_held(NULL, r.user_id);
  END IF;
END
$$;

CREATE OR REPLACE FUNCTION held_users(candidates bigint[]) RETURNS SETOF bigint LANGUAGE sql STABLE AS $$
  WITH holds AS (SELECT room_id, user_id FROM legal_holds WHERE released_at IS NULL),
  written AS (
    SELECT m.room_id, h.user_id FROM holds h JOIN room_members m USING (user_id)
    UNION ALL SELECT d.room_id, h.user_id FROM holds h, deleted_rooms d WHERE h.user_id IS NOT NULL),
  details AS NOT MATERIALIZED (
    SELECT c.* FROM written JOIN messages USING (room_id, user_id) JOIN message_changes c USING (room_id, seq)),
  answered AS (
    SELECT c.* FROM written w JOIN message_changes c USING (room_id)
    WHERE c.extras -> 'request' IS NOT NULL AND w.user_id = ANY (request_responders(c.extras))),
  snapshots AS (
    SELECT snapshot FROM held_messages WHERE snapshot -> 'details' IS NOT NULL
    UNION ALL SELECT c.extras FROM holds JOIN message_changes c USING (room_id) WHERE c.extras IS NOT NULL
    UNION ALL SELECT jsonb_build_array(mentions, replies, extras) FROM details WHERE num_nonnulls(mentions, replies, extras) > 0
    UNION ALL SELECT jsonb_build_array(mentions, replies, extras) FROM answered
    UNION ALL SELECT c.extras FROM written w JOIN message_changes c ON c.room_id = w.room_id AND c.sent_by = w.user_id
      WHERE EXISTS (SELECT FROM remote_authors))
  SELECT user_id FROM (
    SELECT user_id FROM holds
    UNION ALL SELECT m.user_id FROM holds JOIN room_members m USING (room_id)
    UNION ALL SELECT m.user_id FROM holds JOIN held_members m USING (room_id)
    UNION ALL SELECT user_id FROM held_messages
    UNION ALL SELECT user_id FROM held_responses
    UNION ALL SELECT coalesce(m.user_id, a.sent_by) FROM answered a LEFT JOIN messages m USING (room_id, seq)
    UNION ALL SELECT user_id FROM details JOIN reactions USING (room_id, seq) WHERE is_on
    UNION ALL SELECT user_id FROM details JOIN message_responses USING (room_id, seq) WHERE choices <> 0 AND is_named_response(kind, extras)
    -- A message in the external store can name any member of its room. The members of a deleted room are unknown.
    UNION ALL SELECT m.user_id FROM written JOIN remote_authors USING (room_id, user_id) JOIN room_members m USING (room_id)
    UNION ALL SELECT unnest(candidates) FROM written JOIN deleted_rooms USING (room_id)
      WHERE EXISTS (SELECT FROM installation WHERE key = 'remote.used' AND value <> 'ended')
    UNION ALL SELECT id::bigint FROM snapshots, jsonb_path_query(snapshot, 'strict $.** ? (@.type() == "number")') id
  ) named WHERE user_id = ANY (candidates)
$$;

-- Assignees stay, because a request without one of them can appear approved.
CREATE OR REPLACE FUNCTION snapshot_without_user(part jsonb, erased bigint) RETURNS jsonb LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN CASE jsonb_typeof(part)
    WHEN 'object' THEN (
      SELECT coalesce(jsonb_object_agg(key, CASE WHEN key IN ('mentions', 'assignees') THEN value ELSE snapshot_without_user(value, erased) END), '{}')
      FROM jsonb_each(part))
    WHEN 'array' THEN (
      SELECT coalesce(jsonb_agg(snapshot_without_user(value, erased) ORDER BY ordinality), '[]')
      FROM jsonb_array_elements(part) WITH ORDINALITY
      WHERE value <> to_jsonb(erased) AND (value -> 0 = to_jsonb(erased) AND jsonb_typeof(value -> 1) = 'string') IS NOT TRUE)
    ELSE part END;
END
$$;
