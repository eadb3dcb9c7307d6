-- Acquires permits from a token bucket, all or none. The key of a full bucket expires.
-- KEYS: 1 the bucket: "<available permits> <time in microseconds>"
-- ARGV: 1 permits refilled per period, 2 the period in microseconds, 3 burst, 4 permits requested
-- Returns {0} if they were acquired, otherwise {microseconds until they are available}.
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]
local perMicro, burst, wanted = ARGV[1] / ARGV[2], tonumber(ARGV[3]), tonumber(ARGV[4])

local there = burst
local bucket = redis.call('GET', KEYS[1])
if bucket then
  local left, at = string.match(bucket, '^(%S+) (%d+)$')
  there = math.min(burst, left + math.max(0, now - at) * perMicro)
end
if there < wanted then
  return { math.ceil((wanted - there) / perMicro) }
end
there = there - wanted
local full = math.ceil((burst - there) / perMicro / 1000)
redis.call('SET', KEYS[1], string.format('%.9f %.0f', there, now), 'PX', math.max(1, full))
return { 0 }
