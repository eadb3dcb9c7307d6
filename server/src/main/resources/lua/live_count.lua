-- Sets and publishes a server's subscriber count for a room. A count of 0 removes the server.
-- KEYS: 1 subscriber counts by server
-- ARGV: 1 server, 2 its subscriber count, 3 channel, 4 message to publish, 5 TTL of the counts in seconds
-- Returns {number of receivers}.
if ARGV[2] == '0' then
  redis.call('HDEL', KEYS[1], ARGV[1])
else
  redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])
  redis.call('EXPIRE', KEYS[1], ARGV[5])
end
return { redis.call('PUBLISH', ARGV[3], ARGV[4]) }
