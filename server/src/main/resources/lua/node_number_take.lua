-- Acquires a free node number.
-- KEYS: 1 the time since which Redis has kept its data; the script builds the other keys
-- ARGV: 1 the holder's token, 2 TTL in milliseconds, 3 first number to try, 4 highest number, 5 milliseconds after
-- which Redis counts as settled
-- Returns {number or -1, 1 if Redis is settled or 0}.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)

redis.call('SET', KEYS[1], string.format('%.0f', now), 'NX')
local settled = now - tonumber(redis.call('GET', KEYS[1])) >= tonumber(ARGV[5]) and 1 or 0

local numbers = tonumber(ARGV[4]) + 1
for i = 0, numbers - 1 do
  local number = (ARGV[3] + i) % numbers
  if redis.call('SET', 'kodama:ids:node:' .. string.format('%d', number), ARGV[1], 'PX', ARGV[2], 'NX') then
    return { number, settled }
  end
end
return { -1, settled }
