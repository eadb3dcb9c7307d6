-- Records a worker's heartbeat, removes expired workers, and lists the live ones.
-- KEYS: 1 workers, each with its expiry in milliseconds
-- ARGV: 1 worker, 2 TTL in milliseconds
-- Returns {1 if the worker was already live or 0, the workers}.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now)
local known = redis.call('ZSCORE', KEYS[1], ARGV[1])
redis.call('ZADD', KEYS[1], now + ARGV[2], ARGV[1])
return { known and 1 or 0, redis.call('ZRANGE', KEYS[1], 0, -1) }
