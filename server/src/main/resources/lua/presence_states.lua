-- Reads the statuses of users atomically.
-- KEYS: 1 online, 2 last seen
-- ARGV: users
-- Returns, for each user in order: -1 if online, otherwise the last-seen time in milliseconds, or 0 if unknown.
local states = {}
for first = 1, #ARGV, 1000 do
  local offline, places = {}, {}
  for i, online in ipairs(redis.call('ZMSCORE', KEYS[1], unpack(ARGV, first, math.min(first + 999, #ARGV)))) do
    local place = first + i - 1
    states[place] = -1
    if not online then
      offline[#offline + 1], places[#places + 1] = ARGV[place], place
    end
  end
  if #offline > 0 then
    for i, seen in ipairs(redis.call('ZMSCORE', KEYS[2], unpack(offline))) do
      states[places[i]] = tonumber(seen or 0)
    end
  end
end
return states
