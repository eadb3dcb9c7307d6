-- Finds the live gateways that subscribe to each room. Removes gateways without a live lease from the rooms.
-- KEYS: 1 gateways
-- ARGV: rooms
-- Returns, for each live gateway, its address followed by the ARGV indexes of its rooms.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)

redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now)
local answer, live = {}, {}
for i, gateway in ipairs(redis.call('ZRANGE', KEYS[1], 0, -1)) do
  answer[i] = { gateway }
  live[gateway] = answer[i]
end

for place, room in ipairs(ARGV) do
  local key = 'kodama:delivery:room:' .. room
  for _, gateway in ipairs(redis.call('SMEMBERS', key)) do
    local held = live[gateway]
    if held then
      held[#held + 1] = place
    else
      redis.call('SREM', key, gateway)
    end
  end
end
return answer
