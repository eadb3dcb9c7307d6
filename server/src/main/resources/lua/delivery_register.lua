-- Adds a gateway to some rooms and removes it from others, unless its lease has expired.
-- KEYS: 1 gateways
-- ARGV: 1 address, 2 TTL of a room in seconds, 3 number of rooms to join, then those rooms, then the rooms to leave
-- Returns {1 if done or 0 if the lease has expired}.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)

if tonumber(redis.call('ZSCORE', KEYS[1], ARGV[1]) or 0) <= now then
  return { 0 }
end
local first, entered = 4, tonumber(ARGV[3])
for i = first, #ARGV do
  local key = 'kodama:delivery:room:' .. ARGV[i]
  if i < first + entered then
    redis.call('SADD', key, ARGV[1])
    redis.call('EXPIRE', key, ARGV[2])
  else
    redis.call('SREM', key, ARGV[1])
  end
end
return { 1 }
