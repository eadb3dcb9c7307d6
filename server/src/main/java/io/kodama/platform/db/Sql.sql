-- Column lists and expressions that statements include as {name}. A fragment can include those below it.

-- name: member_rooms
-- Selects the rooms "r" of :user_id with the memberships "m". OFFSET keeps each room an index lookup.
SELECT r.*, m.user_id, m.role, m.read_seq, m.mention_floor, m.notify, m.muted_until
FROM room_members m CROSS JOIN LATERAL (
  SELECT room_id, room_type, name, members_count, last_seq, last_rev, created_at, archived_at IS NOT NULL AS archived, slow_mode_s, topic,
    admins_only, members_manage, managed, data, equal_rights, events_from, has_details, expired_seq, state_rev, own_unread_until, coalesce(last_message_at, created_at) AS activity,
    direct_low + direct_high - m.user_id AS peer_id, coalesce(search_key, name_key) AS search_key
  FROM rooms WHERE room_id = m.room_id OFFSET 0) r
WHERE m.user_id = :user_id AND m.left_at IS NULL

-- name: room_summary
-- The columns that RoomListReader reads, for a row "r" of {member_rooms}.
r.room_id, r.room_type, r.name, r.members_count, r.last_seq, r.last_rev, r.created_at, r.archived, r.role, r.read_seq, r.activity,
r.own_unread_until, r.events_from, r.notify, r.muted_until,
CASE WHEN EXISTS (SELECT FROM outdated_threads) AND EXISTS (SELECT FROM outdated_threads WHERE room_id = r.room_id)
  THEN cardinality(unread_threads(r.room_id, r.user_id))
WHEN r.room_id IN (SELECT room_id FROM thread_followers WHERE user_id = :user_id AND unread_replies > 0)
  THEN (SELECT count(*) FROM thread_followers WHERE user_id = r.user_id AND room_id = r.room_id AND unread_replies > 0) ELSE 0 END AS unread_threads,
CASE WHEN r.has_details AND EXISTS (
  SELECT FROM mentions WHERE room_id = r.room_id AND user_id IN (0, r.user_id) AND is_on
    AND coalesce(position, seq) > coalesce(r.mention_floor, r.read_seq))
THEN unread_mentions(r.room_id, r.user_id, :max_mentions) END AS unread_mentions,
(SELECT days FROM room_retention WHERE room_id = r.room_id) AS retention_days, peer.*, r.slow_mode_s, r.topic, r.admins_only, r.members_manage,
r.managed, r.data, CASE WHEN r.managed THEN {room_external_id} END AS external_id,
{equal_rights} AS equal_rights, r.expired_seq, r.state_rev, (SELECT database_instance()) AS database_instance

-- name: room_summary_joins
-- The join that those columns need: the peer of a direct room.
LEFT JOIN LATERAL (
  SELECT {profile}, u.username, u.display_name, u.is_admin, u.created_at AS peer_created_at
  FROM users u LEFT JOIN profiles p ON p.user_id = u.user_id WHERE r.peer_id IS NOT NULL AND u.user_id = r.peer_id OFFSET 0) peer ON true

-- name: room_external_id
-- The application's ID of the room "r".
(SELECT external_id FROM external_ids WHERE kind = 'room' AND id = r.room_id)

-- name: notification_type
-- The room type whose notification rules apply to the room "r". Programs also create large unnamed groups, which are no direct messages.
CASE WHEN {group_message} AND r.members_count <= 100 THEN 'direct' ELSE r.room_type END

-- name: audit_subjects
-- The columns "rooms" and "changes" of the audit log entry "e". Rooms have their current names; that of a deleted room is in the
-- entry of its deletion. Entries of 0.5.0 about legal holds and reports have only a target, from which both are derived.
(SELECT json_agg(json_build_object('roomId', id::text, 'name', coalesce((SELECT name FROM rooms WHERE room_id = id),
   (SELECT d.detail FROM audit_log d WHERE d.target = id::text AND length(d.target) < 20 AND d.action || '' = 'room_deleted'
    ORDER BY d.number + 0 DESC LIMIT 1))))
 FROM unnest(CASE WHEN cardinality(e.room_ids) > 0 OR e.target !~ '^[0-9]{1,18}$' THEN e.room_ids
   WHEN e.action ~ '^hold_' THEN ARRAY(SELECT room_id FROM rooms WHERE room_id = e.target::bigint
     UNION SELECT e.target::bigint FROM audit_log d WHERE d.target = e.target AND length(d.target) < 20 AND d.action || '' = 'room_deleted')
   WHEN e.action ~ '^(message_reported|report_)' THEN ARRAY(SELECT room_id FROM reports WHERE report_id = e.target::bigint) END) AS id) AS rooms,
CASE WHEN e.changes IS NULL AND e.action ~ '^(message_reported|report_)' AND e.target ~ '^[0-9]{1,18}$' THEN (
  SELECT jsonb_build_array(jsonb_build_object('field', 'author_id', 'after', author_id::text), jsonb_build_object('field', 'seq', 'after', seq::text))
  FROM reports WHERE report_id = e.target::bigint) ELSE e.changes END AS changes

-- name: administered
-- Whether server administrators can list and manage the room "r".
(r.room_type <> 'direct' AND NOT {equal_rights})

-- name: equal_rights
-- Whether the room "r" began as a group message, and so has no owner. A name does not change that.
(r.equal_rights IS TRUE)

-- name: group_message
-- Whether the room "r" is a direct message to several users. The same as Room.isGroupMessage.
(r.room_type = 'group' AND r.name IS NULL)

-- name: keyword_seqs
-- The newest messages after the read marker of the member "m" that match a keyword of the notification_options row "o".
ARRAY(SELECT seq FROM mentions WHERE o.keywords IS NOT NULL AND room_id = m.room_id AND user_id = m.user_id AND is_on AND via_keyword
  AND coalesce(position, seq) > m.read_seq ORDER BY coalesce(position, seq) DESC LIMIT 200) AS keyword_seqs

-- name: in_own_room
-- Whether room_id is one of the rooms of :user_id. IS TRUE makes it a hashed filter instead of a join, which keeps the order of the scan.
(room_id IN (SELECT room_id FROM room_members WHERE user_id = :user_id AND left_at IS NULL)) IS TRUE

-- name: snapshot
-- The columns of a held message or report "s" that MessageRecordReader reads. Rows of 0.3.0 and earlier have no snapshot.
coalesce(s.snapshot ->> 'client_id', repeat('0', 32))::uuid, s.message_type, coalesce(s.content, '—'), s.accepted_at, {details},
coalesce(s.snapshot -> 'responses', '[]') AS responses

-- name: snapshot_details
-- The join that those columns need.
LEFT JOIN LATERAL jsonb_populate_record(NULL::message_changes, s.snapshot -> 'details') c ON true

-- name: timeline_page
-- Selects the messages at the positions page.seqs, as RoomMessageRow reads them. If there are none, returns one row without a message.
-- For a message in the external store, returns only its position. A full join is never planned as a nested loop.
SELECT r.room_id, s.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {selected_details}, r.last_rev, r.last_seq, {is_large}
FROM page r
LEFT JOIN LATERAL (SELECT {seq_ranges} FROM unnest(r.seqs) AS seq) ranges ON true
LEFT JOIN (
  LATERAL generate_series(lower(ranges.seqs), upper(ranges.seqs) - 1) AS s (seq)
  FULL JOIN LATERAL (SELECT * FROM messages WHERE room_id = r.room_id AND {in_seq_range}) m ON m.seq = s.seq
  FULL JOIN LATERAL (SELECT * FROM message_changes WHERE r.has_details AND room_id = r.room_id AND {in_seq_range}) c ON c.seq = s.seq) ON true

-- name: thread_page
-- The same for the room "r" and the rows "c" of message_changes.
SELECT r.room_id, c.seq, m.message_id, m.user_id, m.client_id, m.message_type, m.content, m.accepted_at,
       {selected_details}, r.last_rev, r.last_seq, {is_large}
FROM r LEFT JOIN (c FULL JOIN {messages_of_changes} m ON m.seq = c.seq) ON true

-- name: messages_of_changes
-- The messages of the rows "c" of message_changes.
(SELECT m.* FROM (SELECT {seq_ranges} FROM c) ranges CROSS JOIN LATERAL (SELECT * FROM messages WHERE room_id = :room_id AND {in_seq_range}) m)

-- name: seq_ranges
-- Groups a column seq into ranges of consecutive values, one index scan each. For seq = ANY (...), PostgreSQL 16 and earlier
-- scan the whole room if the average room is small.
unnest(range_agg(int8range(seq, seq + 1))) AS seqs

-- name: in_seq_range
-- Selects the rows in one of those ranges. The limit keeps the subquery from becoming a join.
seq >= lower(ranges.seqs) AND seq < upper(ranges.seqs) ORDER BY seq LIMIT :limit

-- name: details
-- The columns of a message_changes row "c", in the order that Rows reads them.
{details_before_extras}, c.extras

-- name: client_details
-- The same for MessageFields.CLIENT.
{details_before_extras}, c.extras - 'source'

-- name: selected_details
-- The same for the MessageFields in :fields.
{details_before_extras}, CASE :fields::text WHEN 'all' THEN c.extras WHEN 'client' THEN c.extras - 'source' END

-- name: details_before_extras
{budgeted} c.seq, c.rev, c.edited_at, c.pinned_at, c.reactions, c.quote_seq, c.thread_seq, c.in_room, c.quiet, c.mentions, c.replies, c.files,
c.buttons

-- name: budgeted
-- Marks a SELECT whose rows can be large. See ReadBudget.
/* budgeted */

-- name: is_large
-- A last column for frequent statements that return at most :limit messages: whether a message may exceed its share of 1 MiB.
(octet_length(content) + coalesce(pg_column_size(c.extras), 0) + 12 * coalesce(cardinality(c.mentions), 0) > 1048576 / :limit
  OR pg_column_compression(c.extras) IS NOT NULL) IS TRUE AS is_large

-- name: without_large_rows
-- ReadBudget inserts a statement with {is_large}. The columns of a large row are null.
SELECT small.*, result.is_large::integer AS rows_over_budget FROM (%s) result
LEFT JOIN LATERAL (SELECT result.* WHERE NOT result.is_large OFFSET 0) small ON true

-- name: within_budget
-- ReadBudget inserts a number of bytes and a statement. Returns the rows that fit, in order, and one more. PostgreSQL knows that a
-- running count never falls, so it stops there; it does not know that of a sum.
SELECT * FROM (
  SELECT *, count(*) FILTER (WHERE running_bytes > %s) OVER (ROWS UNBOUNDED PRECEDING) AS rows_over_budget
  FROM (SELECT *, sum(octet_length(record_send(result))) OVER (ROWS UNBOUNDED PRECEDING) AS running_bytes FROM (%s) result) measured
) counted WHERE rows_over_budget <= 1

-- name: file
-- The columns of a file row "f" that AttachmentColumns reads.
f.file_id, f.name, f.content_type, f.size, f.width, f.height, f.duration_ms, f.previews

-- name: skipped
-- How many messages of the room "r" after the read_seq of :user_id do not count as unread: that user's own, expired, deleted and
-- silent ones, and thread replies. The functions own_messages and skipped_messages compute the two terms, but start executors for each
-- call, which more than doubles the cost of a room list. So only a long range or an external store needs the first one.
(CASE WHEN read_seq >= r.last_seq THEN 0
WHEN r.last_seq - read_seq > 20 OR EXISTS (SELECT FROM remote_authors) THEN own_messages(r.room_id, :user_id, read_seq, r.last_seq)
ELSE (
  SELECT count(*) FROM (
    SELECT seq, accepted_at FROM messages
    WHERE room_id = r.room_id AND seq > greatest(read_seq, r.expired_seq) AND seq <= r.last_seq AND user_id + 0 = :user_id ORDER BY seq) own
  WHERE own.accepted_at >= coalesce(r.own_unread_until, '-infinity') AND (NOT r.has_details OR NOT EXISTS (
    SELECT FROM message_changes WHERE room_id = r.room_id AND seq = own.seq AND (deleted OR skipped IS NOT NULL) OFFSET 0))
) END +
CASE WHEN r.has_details AND read_seq < r.last_seq THEN
  greatest(0, r.expired_seq - read_seq)
  + coalesce((
    SELECT skipped - coalesce((
      SELECT skipped FROM message_changes
      WHERE room_id = r.room_id AND skipped IS NOT NULL AND seq <= greatest(read_seq, r.expired_seq) ORDER BY seq DESC LIMIT 1), 0)
    FROM message_changes WHERE room_id = r.room_id AND skipped IS NOT NULL AND seq > greatest(read_seq, r.expired_seq) ORDER BY seq DESC LIMIT 1), 0)
  + (SELECT count(*) FROM message_changes
     WHERE room_id = r.room_id AND deleted AND seq > greatest(read_seq, r.expired_seq) AND skipped IS NULL)
ELSE 0 END)

-- name: message_author
-- The author of the reply, stream or message with files that has the message_changes row "c", in either message store.
coalesce(c.sent_by, (SELECT user_id FROM messages WHERE room_id = c.room_id AND seq = c.seq))

-- name: file_sent_at
-- Selects the accepted_at of the message that has the file "f", in either message store.
SELECT accepted_at FROM messages WHERE room_id = f.room_id AND seq = f.seq
UNION ALL
SELECT sent_at FROM message_changes WHERE room_id = f.room_id AND seq = f.seq AND sent_at IS NOT NULL LIMIT 1

-- name: oldest_message_at
-- The time of the oldest unexpired message of the room "r", in either message store.
coalesce((SELECT accepted_at FROM messages WHERE room_id = r.room_id AND seq = r.expired_seq + 1), r.oldest_at)

-- name: profile
-- The profile of a users row "u" and its profiles row "p", which ProfileStore reads. An expired status is omitted.
u.user_id, p.reading, p.work_days, p.work_from, p.work_to, p.time_zone, p.picture_id, {profile_details},
CASE WHEN p.status_until IS NULL OR p.status_until > now() THEN p.status_emoji END AS status_emoji,
CASE WHEN p.status_until IS NULL OR p.status_until > now() THEN p.status_text END AS status_text,
p.status_until, u.is_bot, u.deactivated AND NOT u.former AS deactivated, u.is_guest AND NOT u.former AS is_guest

-- name: profile_details
-- The columns of a profiles row "p" that ProfileDetailsStore reads.
p.job_title, p.department, p.phone, p.job_title_source, p.department_source, p.phone_source

-- name: user_visible
-- Whether :viewer may see the users row "u". See UserVisibility.
(NOT EXISTS (SELECT FROM users WHERE user_id = :viewer AND is_guest)
  OR EXISTS (SELECT FROM room_peers WHERE viewer_id = :viewer AND user_id = u.user_id))

-- name: user_name_order
-- The sort keys of a users row in the administrators' list. Each is the expression of an index. Keys are truncated to keep cursors short.
-- The first line of a search key is the folded display name, which sorts É with E in every database locale.
left(coalesce(split_part(search_key, E'\n', 2), display_key), 40)

-- name: in_directory
-- Whether the users row "u" matches a search of the directory. Each of :terms must occur in a name, the job title or the department.
NOT u.former AND CASE WHEN cardinality(:terms::text[]) = 0 THEN NOT u.is_bot AND NOT u.deactivated ELSE NOT EXISTS (
  SELECT FROM unnest(:terms::text[]) AS t (term) WHERE CASE WHEN strpos(u.search_key, term) > 0 THEN false
    ELSE NOT EXISTS (SELECT FROM profiles WHERE user_id = u.user_id AND strpos(job_key, term) > 0 OFFSET 0) END) END

-- name: directory_visible
-- Like user_visible, for a long scan that stops early. OFFSET keeps the planner from loading all of a guest's peers first.
(NOT EXISTS (SELECT FROM users WHERE user_id = :viewer AND is_guest)
  OR EXISTS (SELECT FROM room_peers WHERE viewer_id = :viewer AND user_id = u.user_id OFFSET 0))

-- name: directory_order
-- The sort key of a users row in the directory, and the expression of an index. A name that starts with a Han character is sorted by the
-- last line of its search key, which is the phonetic name or else the username.
left(coalesce(split_part(search_key, E'\n', CASE WHEN ascii(substr(search_key, 2)) BETWEEN 13312 AND 40959 THEN -2 ELSE 2 END), display_key), 40)

-- name: user_role_order
-- The user's highest role, from 1 for an administrator to 5 for a bot.
(CASE WHEN is_bot THEN '5' WHEN is_admin THEN '1' WHEN is_user_manager THEN '2' WHEN is_guest THEN '4' ELSE '3' END)

-- name: user_account_parts
-- The expression of the index users_account_texts.
name_parts(username_key || display_key || coalesce(lower(email), ''))

-- name: session_uses
-- Selects the user and the time of the last use of every session. ORDER BY makes the planner read the indexes, which are smaller than the tables.
SELECT user_id, greatest(created_at, used_at)
FROM (SELECT family_id, user_id, created_at FROM refresh_families ORDER BY family_id) f
LEFT JOIN (SELECT family_id, max(used_at) AS used_at FROM (SELECT family_id, used_at FROM refresh_tokens ORDER BY family_id, used_at) u
           GROUP BY family_id) t USING (family_id)
WHERE NOT {has_long_sessions}
UNION ALL
SELECT user_id, greatest(created_at, (SELECT max(used_at) FROM refresh_tokens WHERE family_id = f.family_id)) FROM refresh_families f
WHERE {has_long_sessions}

-- name: has_long_sessions
-- A session keeps its used refresh tokens. If sessions have many, a lookup per session is cheaper than a pass over the tokens.
(SELECT t.reltuples > 10 * greatest(f.reltuples, 1) FROM pg_class t, pg_class f
 WHERE t.oid = 'refresh_tokens'::regclass AND f.oid = 'refresh_families'::regclass)

-- name: room_name_contains
-- Whether the name of the room "r" contains the folded text :part, which must not be empty. Uses the index rooms_names.
(r.room_type <> 'direct' AND name_parts(coalesce(r.search_key, E'\n' || r.name_key || E'\n')) @> name_parts(:part)
  AND strpos(coalesce(r.search_key, E'\n' || r.name_key || E'\n'), :part) > 0)

-- name: user_is_author
-- Whether the users row "u" wrote in one of the rooms of :viewer. OFFSET keeps the subqueries index lookups.
EXISTS (SELECT FROM room_members own WHERE own.user_id = :viewer AND own.left_at IS NULL AND (
  EXISTS (SELECT FROM messages WHERE room_id = own.room_id AND user_id = u.user_id OFFSET 0)
  OR EXISTS (SELECT FROM remote_authors WHERE room_id = own.room_id AND user_id = u.user_id OFFSET 0)))

-- name: channel_visible
-- Whether :viewer may see the channel "r". See UserVisibility.
(NOT EXISTS (SELECT FROM users WHERE user_id = :viewer AND is_guest)
  OR r.room_id IN (SELECT room_id FROM room_members WHERE user_id = :viewer AND left_at IS NULL))

-- name: may_preview
-- Whether :user_id may read the room "r" without joining it.
(r.room_type = 'channel'
  AND EXISTS (SELECT FROM users WHERE user_id = :user_id AND NOT is_guest AND NOT is_bot AND NOT deactivated)
  AND NOT EXISTS (SELECT FROM room_bans b WHERE b.room_id = r.room_id AND b.user_id = :user_id AND (b.until IS NULL OR b.until > now())))

-- name: vote_origin
-- The columns of a VoteOrigin, for message_responses r. A bot has no scope, because administrators issue its tokens.
r.credential, (SELECT v.vote_scope = r.vote_scope FROM users v WHERE v.user_id = r.user_id AND NOT v.is_bot) AS in_scope

-- name: profile_epoch
-- Changes whenever the transaction IDs in users.profile_xid can repeat: with another server, or a restored table.
(extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint + pg_relation_filenode('users')::bigint

-- name: changed_profiles
-- The users whose profile changed in or after the transaction :xid. The upper bound skips the IDs that a restore brought from another cluster.
SELECT user_id FROM users WHERE profile_xid >= :xid AND profile_xid < pg_snapshot_xmax(pg_current_snapshot())::text::bigint ORDER BY profile_xid

-- name: invitable
-- Whether to offer an email invitation for the imported account "u". An invitation that a guest leaves unused could create a member.
({claimable} AND NOT u.is_guest)

-- name: claimable
-- Whether an invitation to the address of the users row "u" can set its password: an imported account that has no sign-in method,
-- second factor or administrative role, and is the only active one with that address.
(u.email IS NOT NULL AND NOT (u.deactivated OR u.is_bot OR u.is_admin OR u.is_user_manager) AND {sign_in_methods} = 0
  AND NOT EXISTS (SELECT FROM users o WHERE lower(o.email) = lower(u.email) AND o.user_id <> u.user_id AND NOT o.deactivated)
  AND NOT EXISTS (SELECT FROM second_steps s WHERE s.user_id = u.user_id)
  AND u.user_id IN (SELECT id FROM imported WHERE kind = 'user'))

-- name: sign_in_methods
-- The number of sign-in methods of the users row "u".
((u.password_hash IS NOT NULL)::integer + (SELECT count(*) FROM identities i WHERE i.user_id = u.user_id)
  + (SELECT count(*) FROM passkeys p WHERE p.user_id = u.user_id) + (SELECT count(*) FROM ldap_users l WHERE l.user_id = u.user_id))

-- name: changed_user
-- For RETURNING in an update of the users "u": the user's ID if the update needs a StoreEvent, and otherwise null. The subquery sees the old row.
(SELECT was.user_id FROM users was WHERE was.user_id = u.user_id
  AND (was.shown_at, was.email, was.deactivated, was.is_admin, was.is_guest) IS DISTINCT FROM (u.shown_at, u.email, u.deactivated, u.is_admin, u.is_guest))
  AS changed_id
