-- name: find_member_facts
-- "rule" names the first rule that suppressed the notification at the time :at. It mirrors list_push_candidates and
-- NotificationDigest. A rule's value at that time is the first one replaced afterward, or else the current one.
WITH history AS (SELECT * FROM notification_rule_history WHERE user_id = :user_id AND valid_until > :at)
SELECT r.name AS room_name, greatest(m.read_seq, m.furthest_seq) AS read_seq, coalesce(t.read_seq, 0) AS thread_read_seq,
  EXISTS (SELECT FROM followers f WHERE f.name = 'push' AND f.room_id = r.room_id AND f.seq < :seq) AS undecided,
  CASE
    WHEN EXISTS (SELECT FROM imported_messages i WHERE i.room_id = r.room_id AND i.client_id = :client_id::uuid) THEN 'imported'
    WHEN m.user_id = :author_id THEN 'own_message'
    WHEN m.joined_at > :accepted_at THEN 'not_member'
    WHEN :silent THEN 'silent'
    WHEN :too_old THEN 'too_old'
    WHEN (SELECT count(*) FROM history) >= :max_history THEN 'unknown'
    WHEN NOT :is_notice AND (EXISTS (SELECT FROM user_blocks b WHERE b.user_id = m.user_id AND b.blocked_id = :author_id AND b.created_at <= :at)
      OR EXISTS (SELECT FROM history WHERE rule = 'user_blocks' AND subject_id = :author_id AND valid_from <= :at)) THEN 'blocked'
    WHEN room.muted_until > :at THEN 'muted'
    WHEN room.notify = 'none' THEN 'room_off'
    WHEN past.level = 'none' OR options.paused_until > :at THEN 'notifications_off'
    -- Deletion erases the mentions that the next two rules depend on.
    WHEN NOT :deleted AND NOT past.is_addressed AND NOT :in_room THEN 'thread_not_followed'
    WHEN NOT :deleted AND NOT past.is_addressed AND past.level = 'mentions' THEN 'mentions_only'
    WHEN NOT EXISTS (SELECT FROM push_devices d WHERE d.user_id = m.user_id AND (d.inserted_at > :at) IS NOT TRUE)
      AND NOT EXISTS (SELECT FROM history WHERE rule = 'push_devices' AND (valid_from > :at) IS NOT TRUE) THEN 'no_device'
  END AS rule, CASE WHEN options.paused_until > :at THEN options.paused_until END AS paused_until
FROM room_members m
JOIN rooms r ON r.room_id = m.room_id
LEFT JOIN notification_settings s ON s.user_id = m.user_id
LEFT JOIN notification_options o ON o.user_id = m.user_id
LEFT JOIN thread_followers t ON t.room_id = m.room_id AND t.thread_seq = :thread_seq AND t.user_id = m.user_id
CROSS JOIN LATERAL (
  SELECT notify, muted_until, valid_until FROM history WHERE rule = 'room_members' AND subject_id = m.room_id
  UNION ALL SELECT m.notify, m.muted_until, 'infinity' ORDER BY valid_until LIMIT 1) room
CROSS JOIN LATERAL (
  SELECT notify AS large_channel_level, muted_until AS paused_until, valid_until FROM history WHERE rule = 'notification_options'
  UNION ALL SELECT o.large_channel_level, o.paused_until, 'infinity' ORDER BY valid_until LIMIT 1) options
CROSS JOIN LATERAL (
  SELECT notification_level(room.notify, coalesce(CASE WHEN s.inserted_at > :at THEN 'all' END,
      (SELECT notify FROM history WHERE rule = 'notification_settings' ORDER BY valid_until LIMIT 1), s.notify),
      options.large_channel_level, {notification_type}, r.members_count) AS level,
    EXISTS (SELECT FROM mentions n WHERE n.room_id = m.room_id AND n.seq = :seq AND n.user_id IN (0, m.user_id) AND (n.rev IS NULL OR n.is_on))
    OR (:started_thread OR (t.inserted_at > :at) IS NOT TRUE) AND coalesce((
      SELECT follows FROM history WHERE rule = 'thread_followers' AND subject_id = m.room_id AND thread_seq = t.thread_seq
      ORDER BY valid_until LIMIT 1), t.follows, false) AS is_addressed) past
WHERE m.room_id = :room_id AND m.user_id = :user_id AND m.left_at IS NULL

-- name: list_report_devices
-- As list_devices, with the session's device ID and client.
SELECT coalesce(p.device_id, f.device_id) AS device, coalesce(f.device_id, p.sign_in), nullif(f.client, ''), p.kind
FROM (SELECT DISTINCT ON (device_id) device_id, client FROM refresh_families f
      WHERE user_id = :user_id AND revoked_at IS NULL
        AND EXISTS (SELECT FROM refresh_tokens t WHERE t.family_id = f.family_id AND t.expires_at > now())
      ORDER BY device_id, created_at DESC) f
FULL JOIN (SELECT device_id, coalesce(sign_in, device_id) AS sign_in, kind FROM push_devices WHERE user_id = :user_id) p
  ON p.sign_in = f.device_id
ORDER BY p.kind IS NULL, device LIMIT 100

-- name: find_waiting_pushes
-- A waiting notification is extended to newer messages, so "since" is its only lower bound before the first one is sent.
SELECT device_id, due_at FROM push_notices
WHERE room_id = :room_id AND user_id = :user_id
  AND (named_seq = :seq OR newest_seq >= :seq AND told_seq < :seq AND (told_seq > 0 OR since <= :accepted_at))

-- name: list_recent_rooms
SELECT r.room_id, r.last_seq FROM room_members m JOIN rooms r ON r.room_id = m.room_id
WHERE m.user_id = :user_id AND m.left_at IS NULL AND r.last_message_at >= :since AND r.room_id = coalesce(:room_id::bigint, r.room_id)
ORDER BY r.last_message_at DESC LIMIT :limit

-- name: prune_rule_history
DELETE FROM notification_rule_history WHERE ctid IN (
  SELECT ctid FROM (
    SELECT ctid, valid_until, row_number() OVER (PARTITION BY user_id ORDER BY valid_until DESC) AS number FROM notification_rule_history) h
  WHERE valid_until < :before OR number > :max_history)
