-- Applies the new rules of SearchFolding: apostrophes, one Chinese variant, Arabic letters and digits, and no tatweel.
-- SearchKeyRepair updates the keys of users and rooms.
CALL backfill('group_search_keys', 'user_groups', 'octet_length(search_key) > length(search_key)', $$
  UPDATE user_groups SET search_key = translate(search_key,
    U&'\2019\81FA\0671\0649\0629\0660\0661\0662\0663\0664\0665\0666\0667\0668\0669\06F0\06F1\06F2\06F3\06F4\06F5\06F6\06F7\06F8\06F9\0640',
    U&'\0027\53F0\0627\064A\0647' || '01234567890123456789')
  WHERE ctid = ANY ($1)
$$);
