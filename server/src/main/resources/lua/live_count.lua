-- Sets and publishes a server's subscriber count for a room. A count of 0 removes the server.
-- KEYS: 1 subscriber counts by server
-- ARGV: 1 server, 2 its subscriber count, 3 TTL of the counts in seconds, 4 publish command, 5 channel, 6 message
-- Returns {number of receivers}.
if ARGV[2] == '0' then
  redis.call('HDEL', KEYS[1], ARGV[1])
else
  redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])
  redis.call('EXPIRE', KEYS[1], ARGV[3])
end
return { redis.call(ARGV[4], ARGV[5], ARGV[6]) }
