-- Finds the keys with the most ready messages, for `stats()`. The sorted set `:backlogs` has each key with more than
-- one ready message, with the negated count as its score. `KeyIndex.change` maintains it.
--
-- An earlier release does not update this set. So the records in `:lines` are authoritative, and each read corrects
-- some scores.

local function backlogs_key(queue) return QueueStore.key_for(queue, 'backlogs') end

local function backlog_of(key, ready) return key ~= NO_KEY and ready > 1 and ready or 0 end

-- Corrects a key's score if it differs from the count in its record. Returns whether it was wrong.
local function correct(queue, key, score, record)
  local ready = record and KeyQueues.ready_in(record) or 0
  if -tonumber(score or 0) == backlog_of(key, ready) then return false end
  -- Delete first, because a full server accepts all of a script's writes after a delete.
  call('ZREM', backlogs_key(queue), key)
  if backlog_of(key, ready) > 0 then call('ZADD', backlogs_key(queue), -ready, key) end
  return true
end

-- Corrects the scores of one `HSCAN` page of key queues, which finds scores that are missing or too low. Returns
-- whether it was the last page.
local function correct_from(queue, lines, cursor)
  local scan, keys = call('HSCAN', lines, format('%d', cursor), 'COUNT', CHECKED_BACKLOGS), {}
  local fields = scan[2]
  for i = 1, math.min(#fields / 2, MAX_PER_OPERATION) do keys[i] = fields[2 * i - 1] end
  for i, score in ipairs(keys[1] and call('ZMSCORE', backlogs_key(queue), unpack(keys)) or {}) do
    correct(queue, keys[i], score, fields[2 * i])
  end
  return scan[1] == '0'
end

-- Returns the keys with the most ready messages. Each returned count is exact, even if the loop stops before all scores
-- are corrected.
function Backlogs.largest_keys(queue)
  local lines, largest = QueueStore.key_for(queue, 'lines'), nil
  -- Derive the scan's starting point from the clock, because storing a cursor would turn every read into a write.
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
