-- Reads and writes single messages and their outcomes. Few calls need this file and the following ones.

function life.has(q, what) return bit.band(q[RARE], what) ~= 0 end

function life.set(q, what, isOn)
  q[RARE] = isOn and bit.bor(q[RARE], what) or bit.band(q[RARE], bit.bnot(what))
end

function life.count(q, total)
  call('HINCRBY', q[QUEUE], total, 1)
  if (total == 'dropped' or total == 'expired') and life.has(q, EPHEMERAL + GROUP) then life.count(q, 'missed') end
end

-- The name of a Redis key that few queues have. It is not among the `KEYS` of a call, but has their hash tag.
local function key_for(q, what) return sub(q[QUEUE], 1, -6) .. what end

-- How long the requester of a request waits. nil for any other message.
local function timeout_of(id) return tonumber(string.match(id, '^REQUEST(%d+)')) end

local SETTINGS = { 'codec', 'maxDeliveries', 'ageing', 'limits', 'retention', 'perKey', 'rate', 'ephemeral' }

-- The settings of a queue, with the defaults for those that were never set.
function life.rules(q)
  if life[q] then return life[q] end
  local settings = cjson.decode('DEFAULTS')
  for i, text in ipairs(call('HMGET', q[QUEUE], unpack(SETTINGS))) do
    if text then settings[SETTINGS[i]] = cjson.decode(text) end
  end
  life[q] = settings
  return settings
end

-- The message of an id in any state, or its outcome, or nil.
function life.read(q, id, packed)
  packed = packed or call('HGET', q[RECORDS], id)
  if not packed then return nil end
  local m = { id = id, kind = string.byte(packed) }
  if m.kind >= DONE then
    local _, detailed, at, rest = unpacked('OUTCOME', packed)
    m.at, m.detail = at, detailed == 1 and sub(packed, rest) or nil
    return m
  end
  local metaSize, moreSize, at
  m.kind, m.diesOnExpiry, m.priority, m.attempt, m.deliveries, m.enqueuedAt, m.headerSize, metaSize, moreSize, at =
    unpacked('MESSAGE', packed)
  m.meta = sub(packed, at, at + metaSize - 1)
  m.more = moreSize == 0 and {} or cmsgpack.unpack(sub(packed, at + metaSize, at + metaSize + moreSize - 1))
  m.payload, m.arrival = sub(packed, at + metaSize + moreSize, -9), sub(packed, -8)
  m.size = #m.payload + m.headerSize
  return m
end

-- The message of an entry in a set. If the server has evicted the message, removes the entry and counts the message as
-- dropped. Otherwise each later step would fail on it.
function life.message_of(q, entry, id)
  local m = life.read(q, id or sub(entry, 9))
  if m and m.kind < DONE then return m end
  for _, set in ipairs({ READY, DELAYED, CLAIMS, LETTERS, EXPIRING, ARRIVALS }) do call('ZREM', q[set], entry) end
  if life.has(q, LINED) then life.limits().recount_later(q) end
  life.count(q, 'dropped')
end

function life.write(q, m)
  local more = next(m.more) and cmsgpack.pack(m.more) or ''
  call('HSET', q[RECORDS], m.id, pack('MESSAGE', m.kind, m.diesOnExpiry, m.priority, m.attempt, m.deliveries, m.enqueuedAt,
    m.headerSize, #m.meta, #more) .. m.meta .. more .. m.payload .. m.arrival)
end

-- The notes of a message, which few messages have: its progress, whether its cancel was requested, and whether a caller
-- waits for its outcome.
function life.notes(q, id)
  local packed = life.has(q, NOTED) and call('HGET', q[NOTES], id)
  return packed and cmsgpack.unpack(packed) or {}
end

function life.note(q, id, name, value)
  local notes = life.notes(q, id)
  notes[name] = value
  call('HSET', q[NOTES], id, cmsgpack.pack(notes))
  life.set(q, NOTED, true)
end

function life.forget_notes(q, id)
  if not life.has(q, NOTED) then return end
  if life.notes(q, id).isWatched then publish(q, 'outcome:' .. id) end
  if call('HDEL', q[NOTES], id) == 1 then life.set(q, NOTED, call('EXISTS', q[NOTES]) == 1) end
end

-- Whether an outcome is too old, or one of too many. It may still be stored then.
local function is_forgotten(q, m)
  if m.kind < DONE then return false end
  if m.at + life.rules(q).retention.outcomesMs <= now then return true end
  return q[ROOM] < 0 and call('LPOS', q[ENDS], m.id, 'MAXLEN', -q[ROOM])
end

-- The message of an id, or its outcome while that is retained.
function life.find(q, id)
  local m = life.read(q, id)
  if not m and timeout_of(id) then return life.read(q, id, call('GET', key_for(q, id))) end
  return m and not is_forgotten(q, m) and m or nil
end

-- Takes outcomes out of their list, because new messages have taken their ids. Only blanks the entries: `ROOM` counts
-- them, so they count towards `maxOutcomes` until they are the oldest.
function life.blank_outcomes(q, outcomes)
  -- Each search walks the list. For many outcomes it is cheaper to read the list once.
  local indexes = #outcomes > 10 and {}
  for i, id in ipairs(indexes and call('LRANGE', q[ENDS], 0, -1) or {}) do indexes[id] = i - 1 end
  for _, m in ipairs(outcomes) do
    -- An old outcome is near the head of the list, a new one near the end.
    local index = indexes and indexes[m.id] or call('LPOS', q[ENDS], m.id, 'RANK', m.at + 60000 < now and 1 or -1)
    if index then call('LSET', q[ENDS], index, '') end
  end
end

-- Deletes the answers of sessions that have not sent a request for a long time.
local function forget_sessions(q)
  local found = call('HSCAN', q[QUEUE], call('HGET', q[QUEUE], 'scanned') or 0, 'MATCH', 'a:*', 'COUNT', STEP)
  for i = 2, #found[2], 2 do
    local _, _, heard = unpacked('KEPT', found[2][i])
    if heard + math.max(ANSWERS_KEPT, 2 * q[LEASE]) < now then call('HDEL', q[QUEUE], found[2][i - 1]) end
  end
  call('HSET', q[QUEUE], 'scanned', found[1])
end

-- Deletes the forgotten outcomes among the oldest `count`. Returns true if it has deleted `count`, so more may follow.
local function delete_oldest(q, count)
  local ids, gone = call('LRANGE', q[ENDS], 0, count - 1), 0
  for i, packed in ipairs(ids[1] and call('HMGET', q[RECORDS], unpack(ids)) or {}) do
    if packed and not is_forgotten(q, life.read(q, ids[i], packed)) then break end
    gone = i
  end
  if gone > 0 then
    call('HDEL', q[RECORDS], unpack(ids, 1, gone))
    call('LPOP', q[ENDS], gone)
    q[ROOM] = q[ROOM] + gone
  end
  return gone == count
end

-- Deletes forgotten outcomes, about `limit` at most. Returns whether more may be left. Reads 1, 2, 4 … at a time,
-- because outcomes may have large results.
function life.delete_outcomes(q, limit)
  local count, gone = 1, 0
  while gone < limit do
    if not delete_oldest(q, count) then return false end
    count, gone = math.min(2 * count, STEP), gone + count
  end
  return true
end

-- Called when a client closes the queue. If the queue has no messages, Redis deletes its outcomes after their
-- retention, and its settings after a month.
function life.beginIdle(q)
  if life.has(q, PAUSED) or call('EXISTS', q[READY], q[DELAYED], q[CLAIMS], q[LETTERS]) > 0 then return 1 end
  local outcomesMs = math.min(life.rules(q).retention.outcomesMs, LONGEST_EXPIRY)
  for _, key in ipairs({ q[RECORDS], q[ENDS] }) do call('PEXPIRE', key, outcomesMs + 1000) end
  call('PEXPIRE', q[QUEUE], math.max(outcomesMs + 1000, MONTH))
  if q[RARE] >= GATED then life.limits().expire_lines(q, math.max(outcomesMs + 1000, MONTH)) end
  life.set(q, IDLE, true)
  return 1
end

-- Keeps the keys of a queue that is used again.
function life.end_idle(q)
  if not life.has(q, IDLE) then return end
  for _, key in ipairs({ q[QUEUE], q[RECORDS], q[ENDS] }) do call('PERSIST', key) end
  if q[RARE] >= GATED then life.limits().expire_lines(q) end
  q[ROOM] = life.rules(q).retention.maxOutcomes - call('LLEN', q[ENDS])
  life.set(q, IDLE, false)
end

-- Deletes old answers and outcomes, once a second at most.
function life.tidy(q)
  forget_sessions(q)
  q[TIDY_AT] = life.delete_outcomes(q, STEP) and now or now + 1000
end
