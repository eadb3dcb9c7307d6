-- Registers a server as a subscriber of a room and returns the room's state. Messages on the channel after the marker
-- are newer than that state. Removes the per-connection values of servers that are gone.
-- KEYS: 1 retained values, 2 when each was set, 3 subscriber counts by server
-- ARGV: 1 server, 2 its subscriber count, 3 channel, 4 marker, 5 TTL of a value in seconds, 6 TTL of the counts in
-- seconds
-- Returns {{value, …} oldest first, {server, count, …}}.
local time = redis.call('TIME')
local oldest = (time[1] - ARGV[5]) * 1000000 + time[2]
local lives = {}

local function isLive(server)
  if lives[server] == nil then
    lives[server] = server == ARGV[1] or redis.call('GET', 'kodama:live:server:' .. server) ~= false
  end
  return lives[server]
end

local values = {}
for _, field in ipairs(redis.call('ZRANGE', KEYS[2], 0, -1)) do
  local value = redis.call('HGET', KEYS[1], field)
  local server = string.match(field, '^h.-\n(.*):%d+$')
  local isOver = not server and tonumber(redis.call('ZSCORE', KEYS[2], field)) < oldest
  if not value or isOver or (server and not isLive(server)) then
    if value then
      redis.call('HSET', KEYS[1], '', (redis.call('HGET', KEYS[1], '') or 0) - string.sub(value, 1, 8))
      redis.call('HDEL', KEYS[1], field)
    end
    redis.call('ZREM', KEYS[2], field)
  else
    values[#values + 1] = string.sub(value, 9)
  end
end

redis.call('HSET', KEYS[3], ARGV[1], ARGV[2])
redis.call('EXPIRE', KEYS[3], ARGV[6])
local counts = {}
local all = redis.call('HGETALL', KEYS[3])
for i = 1, #all, 2 do
  if isLive(all[i]) then
    counts[#counts + 1] = all[i]
    counts[#counts + 1] = all[i + 1]
  else
    redis.call('HDEL', KEYS[3], all[i])
  end
end
redis.call('PUBLISH', ARGV[3], ARGV[4])
return { values, counts }
