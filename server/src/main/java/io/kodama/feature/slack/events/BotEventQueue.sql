-- name: sync_bots
SELECT sync_bot_subscriptions(user_id, NULL) FROM bots WHERE user_id = ANY (:user_ids)

-- name: sync_members
-- OFFSET 0 keeps the planner from reading all members of a room.
SELECT sync_bot_subscriptions(b.user_id, m.room_id)
FROM bots b, LATERAL (SELECT room_id FROM room_members WHERE room_id = ANY (:room_ids) AND user_id = b.user_id OFFSET 0) m
WHERE b.user_id = ANY (:user_ids)

-- name: end_backoff
UPDATE bot_subscriptions SET due_at = '-infinity' WHERE user_id = :user_id

-- name: queue_user_events
INSERT INTO bot_events (subscription_id, kind, user_id, detail)
SELECT s.subscription_id, 'user_changed', u.user_id, :detail::text FROM unnest(:user_ids::bigint[]) AS u (user_id), bot_subscriptions s
WHERE s.room_id IS NULL AND s.user_events

-- name: queue_released_accounts
-- The deletion of a webhook has renamed its accounts, which set their profile_xid.
INSERT INTO bot_events (subscription_id, kind, user_id)
SELECT s.subscription_id, 'user_changed', u.user_id FROM users u, bot_subscriptions s
WHERE u.profile_xid = pg_current_xact_id()::text::bigint AND u.is_bot AND s.room_id IS NULL AND s.user_events

-- name: queue_new_channels
INSERT INTO bot_events (subscription_id, kind, user_id, detail)
SELECT s.subscription_id, 'channel_created',
  (SELECT m.user_id FROM room_members m WHERE m.room_id = r.room_id AND m.role = 'owner' LIMIT 1), r.room_id::text
FROM bot_subscriptions s JOIN bots b USING (user_id) JOIN users u USING (user_id), rooms r
WHERE r.room_id = ANY (:room_ids) AND r.room_type = 'channel'
  AND s.room_id IS NULL AND b.features -> 'events' @> '"channel_created"' AND b.grants && '{rooms,list_channels}' AND NOT u.is_guest

-- name: queue_first_members
-- The creation of a room has no room events, so each bot receives only its own join.
INSERT INTO bot_events (subscription_id, kind, user_id)
SELECT s.subscription_id, 'joined', user_id FROM bot_subscriptions s JOIN room_members m USING (user_id, room_id) JOIN rooms r USING (room_id)
WHERE s.room_id = ANY (:room_ids) AND s.user_id = ANY (:user_ids) AND r.room_type <> 'direct' AND r.created_at = m.joined_at

-- name: queue_departures
-- Queues channel_left or group_left. A change of a room is stored as a rename without a room.
INSERT INTO bot_events (subscription_id, kind, user_id, detail)
SELECT s.subscription_id, 'renamed', coalesce(:detail::text::bigint, s.user_id), r.room_type || '_left ' || r.room_id
FROM bot_subscriptions s JOIN bots b USING (user_id), rooms r
WHERE s.user_id = ANY (:user_ids) AND s.room_id IS NULL AND r.room_id = ANY (:room_ids)
  AND b.features -> 'events' @> to_jsonb(r.room_type || '_left')

-- name: queue_room_events
INSERT INTO bot_events (subscription_id, after_seq, kind, user_id, detail)
SELECT s.subscription_id, r.last_seq, :kind::text, u.user_id, :detail::text
FROM bot_subscriptions s JOIN rooms r USING (room_id), unnest(:user_ids::bigint[]) WITH ORDINALITY AS u (user_id, position)
WHERE s.room_id = ANY (:room_ids) ORDER BY u.position

-- name: queue_room_change
-- A channel that becomes private is deleted for the bots that are not members. A member that reads the room receives a rename in
-- order with its messages instead.
INSERT INTO bot_events (subscription_id, kind, user_id, detail)
SELECT s.subscription_id, 'renamed', :by::bigint, e.type || ' ' || c.room_id
FROM (SELECT :room_id::bigint AS room_id, :change::text AS change,
    coalesce(:former_type::text, (SELECT room_type FROM rooms WHERE room_id = :room_id)) AS room_type) c,
  bot_subscriptions s JOIN bots b USING (user_id) JOIN users u USING (user_id),
  LATERAL (SELECT c.room_type || '_' || replace(c.change, 'private', 'deleted') AS type,
    'read' = ANY (b.rights) AS reads, b.grants && '{rooms,list_channels}' AS lists) e
WHERE s.room_id IS NULL AND b.features -> 'events' @> to_jsonb(e.type)
  AND CASE WHEN EXISTS (SELECT FROM room_members m WHERE m.room_id = c.room_id AND m.user_id = s.user_id AND m.left_at IS NULL)
    THEN c.change <> 'private' AND CASE WHEN e.reads THEN c.change <> 'rename' ELSE e.lists END
    ELSE c.room_type = 'channel' AND e.lists AND NOT u.is_guest END

-- name: queue_message_events
-- A title often repeats the first message of its thread. Bots never received a discarded answer. OFFSET 0 forces an index lookup.
WITH events AS (
  SELECT * FROM unnest(:event_rooms::bigint[], :event_seqs::bigint[], :event_kinds::text[], :event_users::bigint[], :event_reactions::text[])
    WITH ORDINALITY AS e (room_id, seq, kind, user_id, reaction, position)),
  deleted_threads AS (
    DELETE FROM agent_threads WHERE room_id = ANY (ARRAY(SELECT room_id FROM events WHERE kind IN ('deleted', 'discarded')))
      AND (room_id, thread_seq) IN (SELECT room_id, seq FROM events WHERE kind IN ('deleted', 'discarded')))
INSERT INTO bot_events (subscription_id, after_seq, kind, seq, user_id, detail)
SELECT s.subscription_id, (SELECT last_seq FROM rooms WHERE room_id = e.room_id), e.kind, e.seq, e.user_id, e.reaction
FROM events e, LATERAL (SELECT subscription_id FROM bot_subscriptions WHERE room_id = e.room_id OFFSET 0) s
WHERE e.kind <> 'discarded' ORDER BY e.position

-- name: delete_expired_threads
DELETE FROM agent_threads WHERE room_id = :room_id AND thread_seq <= :seq
