-- Reads the statuses of users atomically.
-- KEYS: 1 online, 2 last seen
-- ARGV: users
-- Returns, for each user in order: -1 if online, otherwise the last-seen time in milliseconds, or 0 if unknown.
local states = {}
for first = 1, #ARGV, 1000 do
  local last = math.min(first + 999, #ARGV)
  local online = redis.call('ZMSCORE', KEYS[1], unpack(ARGV, first, last))
  local seen = redis.call('ZMSCORE', KEYS[2], unpack(ARGV, first, last))
  for i = 1, last - first + 1 do
    states[#states + 1] = online[i] and -1 or tonumber(seen[i] or 0)
  end
end
return states
