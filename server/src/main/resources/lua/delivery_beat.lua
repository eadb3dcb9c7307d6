-- Acquires or renews the lease of a gateway.
-- KEYS: 1 gateways
-- ARGV: 1 address, 2 lease duration in milliseconds, 3 the gateway's channel
-- Returns {1 if the lease was still valid or 0 if newly acquired, number of channel subscribers}.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)

local ends = tonumber(redis.call('ZSCORE', KEYS[1], ARGV[1]) or 0)
redis.call('ZADD', KEYS[1], now + ARGV[2], ARGV[1])
local listeners = redis.call('PUBSUB', 'NUMSUB', ARGV[3])
return { ends > now and 1 or 0, listeners[2] }
