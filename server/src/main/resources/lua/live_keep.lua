-- Stores the newest retained values of a room in the format of 0.4.0, and publishes the events. Evicts the oldest values
-- beyond the limits. Used only during a rolling upgrade.
-- KEYS: 1 retained values, with their total bytes under '', 2 when each was set, 3 the server's heartbeat. If it were
-- missing, as after a loss of all keys, the values of the server's connections would be removed.
-- ARGV: 1 channel, 2 message to publish, 3 maximum values, 4 maximum bytes, 5 TTL of the values in seconds, 6 TTL of
-- the heartbeat in seconds, then for each event: its field, its data length (0 removes the value), the event
-- Returns {number of receivers}.
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]

local function grow(bytes)
  redis.call('HSET', KEYS[1], '', (redis.call('HGET', KEYS[1], '') or 0) + bytes)
end

local function drop(field)
  local old = redis.call('HGET', KEYS[1], field)
  if old then
    grow(-tonumber(string.sub(old, 1, 8)))
    redis.call('HDEL', KEYS[1], field)
    redis.call('ZREM', KEYS[2], field)
  end
end

redis.call('SET', KEYS[3], '1', 'EX', ARGV[6], 'NX')
for i = 7, #ARGV, 3 do
  local field, bytes = ARGV[i], tonumber(ARGV[i + 1])
  drop(field)
  if bytes > 0 then
    redis.call('HSET', KEYS[1], field, string.format('%08d', bytes) .. ARGV[i + 2])
    grow(bytes)
    redis.call('ZADD', KEYS[2], string.format('%.0f', now + i), field)
  end
end
while redis.call('ZCARD', KEYS[2]) > tonumber(ARGV[3])
    or tonumber(redis.call('HGET', KEYS[1], '') or 0) > tonumber(ARGV[4]) do
  drop(redis.call('ZRANGE', KEYS[2], 0, 0)[1])
end
redis.call('EXPIRE', KEYS[1], ARGV[5])
redis.call('EXPIRE', KEYS[2], ARGV[5])
return { redis.call('PUBLISH', ARGV[1], ARGV[2]) }
