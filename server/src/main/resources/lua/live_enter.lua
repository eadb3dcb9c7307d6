-- Registers a server as a subscriber of a room and returns the room's state. Messages on the channel after the marker
-- are newer than that state.
-- KEYS: 1 retained values, 2 when those of 0.4.0 were set, 3 subscriber counts by server, 4 owners
-- ARGV: 1 server, 2 its subscriber count, 3 TTL of the counts in seconds, 4 publish command, 5 channel, 6 marker
-- Returns {{field, value, …}, {field, microseconds, …}, {server, count, …}, {owner, …}}.
redis.call('HSET', KEYS[3], ARGV[1], ARGV[2])
redis.call('EXPIRE', KEYS[3], ARGV[3])
redis.call(ARGV[4], ARGV[5], ARGV[6])
return {
  redis.call('HGETALL', KEYS[1]),
  redis.call('ZRANGE', KEYS[2], 0, -1, 'WITHSCORES'),
  redis.call('HGETALL', KEYS[3]),
  redis.call('SMEMBERS', KEYS[4]),
}
