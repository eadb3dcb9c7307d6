-- Reads the end of a stream's text, and optionally seals it. Units are as in stream_append.lua.
-- KEYS: 1 the stream
-- ARGV: 1 page size, 2 maximum length to return, 3 'true' to seal
-- Returns {length, size in UTF-8, time of the last append, 1 if sealed, text}, or {} if there is no text.
local page_size, length = tonumber(ARGV[1]), tonumber(redis.call('HGET', KEYS[1], 'length'))
if not length then
  return {}
end
if ARGV[3] == 'true' then
  redis.call('HSET', KEYS[1], 'sealed', 1)
end
local from = math.max(0, length - tonumber(ARGV[2]))
local pages = {}
for page = math.floor(from / page_size), math.ceil(length / page_size) - 1 do
  pages[#pages + 1] = redis.call('HGET', KEYS[1], page)
end
local function number(field)
  return tonumber(redis.call('HGET', KEYS[1], field) or 0)
end
return { length, number('bytes'), number('at'), number('sealed'), table.concat(pages):sub(from % page_size + 1) }
