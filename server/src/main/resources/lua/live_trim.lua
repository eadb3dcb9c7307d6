-- Evicts a room's expired values and the oldest ones beyond the limits, and extends the key's lifetime. Also removes
-- the fields that only 0.4.0 uses.
-- KEYS: 1 retained values, 2 when those of 0.4.0 were set
-- ARGV: 1 maximum values, 2 maximum bytes, 3 the time in microseconds before which a value has expired, 4 TTL in seconds
-- Returns {}.
local stored = redis.call('HGETALL', KEYS[1])
local values = {}
for i = 1, #stored, 2 do
  local value = { field = stored[i], setAt = 0, bytes = 0 }
  if string.sub(value.field, 1, 1) == 'l' then
    local setAt = string.match(stored[i + 1], '^%d+T(%d+)') or redis.call('ZSCORE', KEYS[2], value.field)
    value.setAt, value.bytes = tonumber(setAt or 0), tonumber(string.sub(stored[i + 1], 1, 8))
  end
  values[#values + 1] = value
end
table.sort(values, function(a, b) return a.setAt > b.setAt end)

local bytes = 0
for place, value in ipairs(values) do
  bytes = bytes + value.bytes
  if place > tonumber(ARGV[1]) or bytes > tonumber(ARGV[2]) or value.setAt < tonumber(ARGV[3]) then
    redis.call('HDEL', KEYS[1], value.field)
    redis.call('ZREM', KEYS[2], value.field)
  end
end
redis.call('EXPIRE', KEYS[1], ARGV[4])
return {}
