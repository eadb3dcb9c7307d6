-- Appends to a stream's text, unless it is sealed or has another length. A missing text has the length 0.
-- KEYS: 1 the stream
-- ARGV: 1 page size, 2 expected length, 3 text, 4 new size in UTF-8, 5 time, 6 TTL in seconds
-- Texts have two bytes for each UTF-16 code unit. The page size and lengths are in bytes.
-- Returns {1} if the text was appended, otherwise {0}.
local page_size, length, text = tonumber(ARGV[1]), tonumber(ARGV[2]), ARGV[3]
if redis.call('HGET', KEYS[1], 'sealed') or tonumber(redis.call('HGET', KEYS[1], 'length') or 0) ~= length then
  return { 0 }
end
local written = 0
while written < #text do
  local page = math.floor(length / page_size)
  local part = text:sub(written + 1, written + page_size - length % page_size)
  redis.call('HSET', KEYS[1], page, (redis.call('HGET', KEYS[1], page) or '') .. part)
  written, length = written + #part, length + #part
end
redis.call('HSET', KEYS[1], 'length', length, 'bytes', ARGV[4], 'at', ARGV[5])
redis.call('EXPIRE', KEYS[1], ARGV[6])
return { 1 }
