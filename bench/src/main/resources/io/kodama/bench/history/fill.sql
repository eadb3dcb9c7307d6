-- Messages from one number to another, as if sent one after the other: every so many goes to the one large room, the others
-- to the small rooms in turn, so that in the table the messages of a room lie as far apart as they do in life.
-- 1: from this number, from 0 on; 2: up to this one; 3: the large room; 4: the small rooms; 5: the authors;
-- 6: how many messages there will be; 7: characters of each, where there are no texts; 8: how many texts there are;
-- 9: every so many is the large room's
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
