-- Counts the claims that a rate has let start. `:starts` has them by the key of the message, or `NO_KEY` for the rate of the queue.

-- The member of a claim among the starts of a key. It ends with the fence, which is the instant in microseconds.
local function start_of(key, fence) return Gate.prefix_of(key) .. format(FENCE_FORMAT, fence) end

-- Starts up to this member do not count for a rate any more.
local function last_old_start(key, rate) return start_of(key, math.max(0, math.floor((now - rate.perMs) * 1000))) end

-- The bound behind all starts of a key, because 'g' follows all hexadecimal digits.
local function after_starts(key) return '(' .. Gate.prefix_of(key) .. 'g' end

function Starts.count(queue, key, rate)
  return call('ZLEXCOUNT', QueueStore.key_for(queue, 'starts'), '(' .. last_old_start(key, rate), after_starts(key))
end

-- Remembers that `count` claims start, and forgets the starts that do not count any more.
function Starts.add(queue, key, rate, fence, count)
  local set, entries = QueueStore.key_for(queue, 'starts'), {}
  for i = 1, count do entries[2 * i - 1], entries[2 * i] = '0', start_of(key, fence + i - 1) end
  call('ZREMRANGEBYLEX', set, '[' .. Gate.prefix_of(key), '[' .. last_old_start(key, rate))
  call('ZADD', set, unpack(entries))
end

function Starts.remove(queue, key, fence) call('ZREM', QueueStore.key_for(queue, 'starts'), start_of(key, fence)) end

function Starts.remove_all(queue, key)
  call('ZREMRANGEBYLEX', QueueStore.key_for(queue, 'starts'), '[' .. Gate.prefix_of(key), after_starts(key))
end

-- How many messages a rate lets start now. If none, also the hold: see `lifecycle/gate.lua`.
function Starts.room_of(queue, key, rate)
  local count = Starts.count(queue, key, rate)
  if count < rate.limit then return rate.limit - count end
  local start = call('ZRANGEBYLEX', QueueStore.key_for(queue, 'starts'), '(' .. last_old_start(key, rate), after_starts(key),
    'LIMIT', count - rate.limit, 1)[1]
  return 0, { limit = 'rate', endsAt = math.ceil(tonumber(sub(start, -FENCE_DIGITS), 16) / 1000 + rate.perMs) }
end
