-- name: find_active_reactions
-- Returns the given reactions that are currently set.
SELECT r.room_id, r.seq, r.user_id, r.reaction
FROM unnest(:reacted_rooms::bigint[], :reacted_seqs::bigint[], :reacting_users::bigint[], :reactions::text[])
  AS d (room_id, seq, user_id, reaction)
CROSS JOIN LATERAL (
  SELECT * FROM reactions WHERE room_id = d.room_id AND seq = d.seq AND user_id = d.user_id AND reaction = d.reaction LIMIT 1) r
WHERE r.is_on

-- name: list_newest_reactors
-- :except lists the users whose reactions changed in this transaction.
SELECT user_id FROM reactions
WHERE room_id = :room_id AND seq = :seq AND reaction = :reaction AND is_on AND user_id <> ALL (:except::bigint[])
ORDER BY rev DESC LIMIT :limit

-- name: upsert_reactions
INSERT INTO reactions (room_id, seq, user_id, reaction, rev, is_on)
SELECT * FROM unnest(:reacted_rooms::bigint[], :reacted_seqs::bigint[], :reacting_users::bigint[], :reactions::text[],
                     :reacted_revs::bigint[], :are_on::boolean[])
ON CONFLICT (room_id, seq, user_id, reaction) DO UPDATE SET rev = excluded.rev, is_on = excluded.is_on

-- name: delete_reactions
-- Deletes the reactions to deleted messages, and a user's oldest removed reactions. Any word is a reaction, so a user could otherwise
-- add and remove an unlimited number. Adding zero keeps the planner from scanning the room by rev.
WITH of_deleted AS (
  DELETE FROM reactions r USING unnest(:deleted_rooms::bigint[], :deleted_seqs::bigint[]) AS d (room_id, seq)
  WHERE r.room_id = d.room_id AND r.seq = d.seq)
DELETE FROM reactions WHERE ctid = ANY (ARRAY(
  SELECT r.ctid FROM unnest(:reacted_rooms::bigint[], :reacted_seqs::bigint[], :reacting_users::bigint[], :are_on::boolean[])
    AS d (room_id, seq, user_id, is_on)
  CROSS JOIN LATERAL (
    SELECT ctid FROM reactions WHERE room_id = d.room_id AND seq = d.seq AND user_id = d.user_id AND NOT is_on
    ORDER BY rev + 0 DESC OFFSET 100) r
  WHERE NOT d.is_on))
