-- Implements rate limits with a sliding window, for `lifecycle/gate.lua` and `turns.lua`. The sorted set `:starts` has
-- one member for each recent claim (a start), grouped by the message's key. The rate of the whole queue uses `NO_KEY`.

-- Builds a claim's member in `:starts`: the key's prefix, then the fence, which is the claim's time in microseconds.
local function start_of(key, fence) return Gate.prefix_of(key) .. format(FENCE_FORMAT, fence) end

-- Returns the member at which the rate's window begins. Starts up to and including it no longer count.
local function last_old_start(key, rate) return start_of(key, math.max(0, math.floor((now - rate.perMs) * 1000))) end

-- Returns an upper bound for all starts of a key. It works because 'g' sorts after every hexadecimal digit.
local function after_starts(key) return '(' .. Gate.prefix_of(key) .. 'g' end

function Starts.count(queue, key, rate)
  return call('ZLEXCOUNT', QueueStore.key_for(queue, 'starts'), '(' .. last_old_start(key, rate), after_starts(key))
end

-- Records `count` new claims, and deletes the key's starts that have left the window.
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

-- Returns how many claims the rate allows now. If that is 0, also returns the reason and when it ends (a hold: see
-- `lifecycle/gate.lua`).
function Starts.room_of(queue, key, rate)
  local count = Starts.count(queue, key, rate)
  if count < rate.limit then return rate.limit - count end
  local start = call('ZRANGEBYLEX', QueueStore.key_for(queue, 'starts'), '(' .. last_old_start(key, rate), after_starts(key),
    'LIMIT', count - rate.limit, 1)[1]
  return 0, { limit = 'rate', endsAt = math.ceil(tonumber(sub(start, -FENCE_DIGITS), 16) / 1000 + rate.perMs) }
end
