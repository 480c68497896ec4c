-- Finds the keys with the largest backlogs. `:backlogs` has each key with more than one ready message, and that number as a
-- negative score. `KeyIndex.change` writes it.
--
-- An earlier release does not write this set. So the key queues have the last word, and each reading corrects some scores.

local function backlogs_key(queue) return QueueStore.key_for(queue, 'backlogs') end

local function backlog_of(key, ready) return key ~= NO_KEY and ready > 1 and ready or 0 end

-- Compares the score of a key with the record of its key queue. Returns whether it has corrected the score.
local function correct(queue, key, score, record)
  local ready = record and KeyQueues.ready_in(record) or 0
  if -tonumber(score or 0) == backlog_of(key, ready) then return false end
  -- After a delete, a full server takes every write.
  call('ZREM', backlogs_key(queue), key)
  if backlog_of(key, ready) > 0 then call('ZADD', backlogs_key(queue), -ready, key) end
  return true
end

-- Finds the scores that are missing or too low, among some key queues from a cursor on. Returns whether it has read the last one.
local function correct_from(queue, lines, cursor)
  local scan, keys = call('HSCAN', lines, format('%d', cursor), 'COUNT', CHECKED_BACKLOGS), {}
  local fields = scan[2]
  for i = 1, math.min(#fields / 2, MAX_PER_OPERATION) do keys[i] = fields[2 * i - 1] end
  for i, score in ipairs(keys[1] and call('ZMSCORE', backlogs_key(queue), unpack(keys)) or {}) do
    correct(queue, keys[i], score, fields[2 * i])
  end
  return scan[1] == '0'
end

-- The keys with the most ready messages. Each has its true number, even if the passes end before all scores are right.
function Backlogs.largest_keys(queue)
  local lines, largest = QueueStore.key_for(queue, 'lines'), nil
  -- The clock chooses where to begin, because a stored cursor would make each reading a write.
  if call('HLEN', lines) < CHECKED_BACKLOGS or correct_from(queue, lines, nowMicros % 2 ^ 30) then correct_from(queue, lines, 0) end
  for _ = 1, MAX_PER_OPERATION / MAX_LARGEST_KEYS do
    local first = call('ZRANGE', backlogs_key(queue), 0, MAX_LARGEST_KEYS - 1, 'WITHSCORES')
    largest = {}
    for i = 1, #first, 2 do
      local key, score = first[i], first[i + 1]
      if not correct(queue, key, score, call('HGET', lines, key)) then largest[#largest + 1] = { key = key, ready = -tonumber(score) } end
    end
    if #largest == #first / 2 then break end
  end
  return largest[1] and largest
end
