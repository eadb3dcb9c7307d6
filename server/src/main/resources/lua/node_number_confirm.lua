-- Renews a node number. If Redis has no entry for it, optionally registers it again.
-- KEYS: 1 the number, 2 the time since which Redis has kept its data
-- ARGV: 1 the holder's token, 2 TTL in milliseconds, 3 whether to register it again: 1 or 0
-- Returns {'stands'}, {'entered'}, {'missing'}, or {'taken'} if another process holds it.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('SET', KEYS[2], string.format('%.0f', now), 'NX')

local mark = redis.call('GET', KEYS[1])
if mark == ARGV[1] then
  redis.call('PEXPIRE', KEYS[1], ARGV[2])
  return { 'stands' }
elseif mark then
  return { 'taken' }
elseif ARGV[3] == '1' then
  redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
  return { 'entered' }
end
return { 'missing' }
