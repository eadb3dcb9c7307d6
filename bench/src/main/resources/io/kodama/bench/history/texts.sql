-- Stores the message contents that are used in rotation.
-- 1: the texts; empty to use random characters
CREATE TEMPORARY TABLE texts AS SELECT n - 1 AS n, text FROM unnest(?::text[]) WITH ORDINALITY AS t (text, n)
