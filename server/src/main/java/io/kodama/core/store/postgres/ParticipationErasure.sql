-- name: list_polls_of_voter
-- An option is [text, count, [voters]]. The details of a poll stay here when its message moves to the external store.
SELECT seq FROM message_changes
WHERE room_id = :room_id AND extras -> 'poll' IS NOT NULL AND extras -> 'poll' -> 'options' @> to_jsonb(ARRAY[[[:user_id::bigint]]]) ORDER BY seq

-- name: delete_votes
-- A trigger deletes them with the user, but an import can add more.
DELETE FROM message_responses WHERE room_id = :room_id AND user_id = :user_id AND kind = '/vote'

-- name: find_last_seq
SELECT last_seq FROM rooms WHERE room_id = :room_id

-- name: delete_removed_reactions
DELETE FROM reactions WHERE room_id = :room_id AND seq > :after AND seq <= :up_to AND user_id = :user_id AND NOT is_on
