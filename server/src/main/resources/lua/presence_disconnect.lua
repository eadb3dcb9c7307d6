-- Ends a session, unless it has been replaced. A user with no other session goes offline after the grace period.
-- KEYS: 1 leases, 2 online, 3 last seen, 4 the user's sessions
-- ARGV: 1 user, 2 device, 3 gateway, 4 connection, 5 grace period in milliseconds
-- Returns {1} if the session existed, otherwise {0}.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)

local user, device = ARGV[1], ARGV[2]
local held = redis.call('HGET', KEYS[4], device)
if not held then
  return { 0 }
end
local _, connection, lease, gateway = string.match(held, '^(%d+) (%d+) (%x+) (.+)$')
if connection ~= ARGV[4] or gateway ~= ARGV[3] then
  return { 0 }
end
redis.call('HDEL', KEYS[4], device)

local online, sameLease = false, false
for _, session in ipairs(redis.call('HVALS', KEYS[4])) do
  local other = string.match(session, '^%d+ %d+ (%x+) ')
  sameLease = sameLease or other == lease
  online = online or tonumber(redis.call('ZSCORE', KEYS[1], other) or 0) > now
end
if not sameLease then
  redis.call('SREM', 'kodama:presence:lease:' .. lease, user)
end
if not online then
  redis.call('ZADD', KEYS[2], 'XX', now + ARGV[5], user)
  redis.call('ZADD', KEYS[3], now, user)
end
return { 1 }
