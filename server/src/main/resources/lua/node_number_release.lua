-- Releases a node number, which stays reserved for a while.
-- KEYS: 1 the number
-- ARGV: 1 the holder's token, 2 reservation time in milliseconds
-- Returns {1 if the caller held it or 0}.
if redis.call('GET', KEYS[1]) ~= ARGV[1] then
  return { 0 }
end
redis.call('PEXPIRE', KEYS[1], ARGV[2])
return { 1 }
