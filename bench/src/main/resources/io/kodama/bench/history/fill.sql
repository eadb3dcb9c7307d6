-- Inserts a range of messages as if they were sent in order. Every Nth goes to the large room and the rest to the small
-- rooms in turn, so that a room's rows are scattered as in production.
-- 1: first message number, zero-based; 2: last message number; 3: the large room; 4: the small rooms; 5: the authors;
-- 6: total number of messages; 7: message length, if there are no texts; 8: number of texts; 9: N
INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
SELECT CASE WHEN i % share = 0 THEN large ELSE small[1 + other % cardinality(small)] END,
       CASE WHEN i % share = 0 THEN 1 + i / share ELSE 1 + other / cardinality(small) END,
       1 + i,
       authors[1 + i % cardinality(authors)],
       gen_random_uuid(),
       'text',
       coalesce(text || CASE WHEN i % 100 = 0 THEN ' ' || i ELSE '' END, left(repeat(md5(i::text), 1 + size / 32), size)),
       now() - (count - i) * interval '1 second'
FROM (SELECT ?::bigint AS first, ?::bigint AS last, ?::bigint AS large, ?::bigint[] AS small, ?::bigint[] AS authors,
             ?::bigint AS count, ?::integer AS size, ?::bigint AS texts, ?::integer AS share) AS given
CROSS JOIN generate_series(first, last) AS i
CROSS JOIN LATERAL (SELECT i - i / share - 1 AS other) AS place
LEFT JOIN texts ON n = i % given.texts
