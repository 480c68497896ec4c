-- The variables and functions that the whole script uses. `source.ts` replaces the words in capitals by numbers and
-- formats.
--
-- A queue is an array of its keys, the changes of this call, and its numbers. Lua creates arrays much faster than
-- tables with named fields.
--
-- The state of a message is the set that has its id. So a claim only moves the id, and does not write the message
-- again.

local A, call, pack, unpacked, sub, format = ARGV, redis.call, struct.pack, struct.unpack, string.sub, string.format

local clock = call('TIME')
local micros = clock[1] * 1000000 + clock[2]
local now = math.floor(micros / 1000)
-- The start of delays and leases. From `now` they would be too short by a fraction of a millisecond.
local nowRoundedUp = math.ceil(micros / 1000)

-- Reads the queue whose first key has this index in `k`, and the stored answers of a session.
local function open(k, at, session)
  local found = call('HMGET', k[at], 'state', session)
  return { k[at], k[at + 1], k[at + 2], k[at + 3], k[at + 4], k[at + 5], k[at + 6], k[at + 7], k[at + 8], k[at + 9],
    false, false, found[1], unpacked('STATE', found[1] or pack('STATE', NEW_QUEUE)) }, found[2]
end

local function publish(q, text) call('PUBLISH', sub(q[QUEUE], 1, -6) .. 'hints', text) end

-- Stores the numbers of a queue, and the answers of a session. If consumers have found the queue empty, sends one hint
-- when a message is ready, or is due earlier than they know.
local function save(q, session, stored)
  if q[RARE] >= GATED then life().limits().close_gate(q) end
  if q[WAKE] == 'all' or q[SEEN_EMPTY] ~= 0 and (q[WAKE] or q[DUE]) then
    if q[WAKE] then q[SEEN_EMPTY] = 0 end
    publish(q, q[WAKE] and 'ready' or 'due:' .. math.max(0, q[DUE] - now))
  end
  local state = pack('STATE', unpack(q, VERSION, TIDY_AT))
  -- A later release may store more behind the numbers.
  if q[STORED] and #q[STORED] > #state then state = state .. sub(q[STORED], #state + 1) end
  if stored then
    call('HSET', q[QUEUE], 'state', state, session, stored)
  elseif state ~= q[STORED] or q.mustWrite then call('HSET', q[QUEUE], 'state', state) end
  if bit.band(q[RARE], EPHEMERAL) ~= 0 then life().set_expiry(q) end
end

-- Deletes the oldest outcomes if there are too many.
local function trim(q)
  if q[ROOM] >= 0 then return end
  local gone = call('LPOP', q[ENDS], format('%d', math.min(-q[ROOM], STEP)))
  call('HDEL', q[RECORDS], unpack(gone))
  q[ROOM] = q[ROOM] + #gone
end
