-- Raises the delivery receipts of several rooms.
-- KEYS: the rooms' sorted sets
-- ARGV: 1 TTL in seconds; then for each key: the number of its receipts, and the seq and member of each
-- Returns {}.
local at = 2
for _, key in ipairs(KEYS) do
  local last = at + 2 * ARGV[at]
  redis.call('ZADD', key, 'GT', unpack(ARGV, at + 1, last))
  redis.call('EXPIRE', key, ARGV[1])
  at = last + 1
end
return {}
