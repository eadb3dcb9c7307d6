-- Expires a lease now. The next heartbeats of any process remove its remaining sessions, even if Redis had lost the
-- lease itself.
-- KEYS: 1 leases
-- ARGV: 1 lease
-- Returns {}.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZADD', KEYS[1], now, ARGV[1])
return {}
