-- Converts one queue of format 1. Each call is one atomic step, and the old hash `:q` says which comes next:
--
--   format 1        begin   both releases are refused from now on; the settings and totals move
--   stage listing   list    puts the ids of some records into `:upgrade`, in the order in which they have to move
--   stage moving    move    moves some records; the last step gives the queue today's version
--
-- `:q` stays with format 2, because that is how an old process learns that it must not write.
--
-- The queue may have messages of today's format already. So this script stores by the rules in `life`, as an enqueue does.

local q, life, verb = own, life(), A[2]

-- The old keys follow those of the queue, as `store.ts` lists them.
local firstOldKey = ARRIVALS + 1
local records, payloads, work, head = KEYS[firstOldKey], KEYS[firstOldKey + 1], KEYS[firstOldKey + 2], KEYS[#KEYS]

local perStep, bytesPerStep = 500, 8 * 1024 * 1024
-- The states of an old record. From `done` on it is an outcome, in the order of today's kinds.
local delayed, claimed, dead, done = 1, 2, 3, 4
local isTaken, isCancelled, diesOnExpiry = 1, 2, 8
-- An old arrival is 11 hexadecimal digits of time, and 8 that count.
local noArrival = string.rep('0', 19)

local function decode(id, packed)
  local r, rest, _ = { id = id }, nil, nil
  r.state, r.flags, _, r.size, r.deliveries, _, r.at, _, rest = unpacked('>BBBI4I4ddHc0', packed)
  if r.state < done then
    r.expiresAt, r.arrival, r.priority, r.attempt, r.enqueuedAt, r.key, r.headers, rest =
      unpacked('>dc19HI4dI4c0I4c0', packed, rest)
  end
  r.extra = rest <= #packed and cmsgpack.unpack(sub(packed, rest)) or {}
  return r
end

local function inspect()
  local messages = call('HLEN', payloads)
  return { messages, math.max(0, call('HLEN', records) - messages), life.has(q, EPHEMERAL) and 1 or 0 }
end

-- The next cursor, and the id of a message that is reserved today.
local function find_reserved(cursor)
  local found = call('HSCAN', payloads, cursor, 'MATCH', 'REQUEST*', 'COUNT', STEP)
  return { found[1], found[2][1] }
end

-- Stores each old setting that the queue does not have yet. One that the queue refuses is left out.
local function move_settings()
  for _, name in ipairs({ 'codec', 'maxDeliveries', 'ageing', 'limits', 'retention' }) do
    local text = call('HGET', head, 'setting:' .. name) or name == 'codec' and '"json"'
    if text and name == 'limits' then text = sub(text, 1, -2) .. ',"maxClaimed":null}' end
    if text then life.store_settings(q, { 1, name, text, '' }) end
  end
end

local function begin()
  call('HSET', head, 'format', 2, 'stage', 'listing', 'cursor', 0, 'latest', 0)
  life.end_idle(q)
  move_settings()
  local function total(name) return tonumber(call('HGET', head, name) or 0) end
  q[ENQUEUED], q[ACKED] = q[ENQUEUED] + total('enqueued'), q[ACKED] + total('acked')
  for _, name in ipairs({ 'forwarded', 'purged', 'expired', 'cancelled', 'dropped' }) do
    call('HINCRBY', q[QUEUE], name, total(name))
  end
  local state = call('HGET', head, 'state')
  -- The seventh number of the old state says whether the queue is paused.
  if state and unpacked('>d', state, 6 * 8 + 1) ~= 0 then life.set(q, PAUSED, true) end
  q[VERSION] = 1
end

-- Outcomes come first, from the newest. Then come the messages by arrival, and then the dead letters by death.
local function list()
  local found = call('HSCAN', records, call('HGET', head, 'cursor'), 'COUNT', perStep)
  for i = 1, #found[2], 2 do
    -- The old release too passes over a value that is no record.
    local isRecord, r = pcall(decode, found[2][i], found[2][i + 1])
    if isRecord then
      local order = r.state >= done and -r.at or r.state == dead and r.extra.number or 0
      call('ZADD', work, order, (r.arrival or noArrival) .. r.id)
    end
  end
  call('HSET', head, 'cursor', found[1], 'stage', found[1] == '0' and 'moving' or 'listing')
end

-- Puts an outcome before all others. Leaves it out if it is forgotten, or if its id is reserved or taken.
local function move_outcome(r)
  local isForgotten = r.at + life.rules(q).retention.outcomesMs <= now
  if isForgotten or string.find(r.id, '^REQUEST') or call('HEXISTS', q[RECORDS], r.id) == 1 then return end
  local detail = r.extra.result or r.extra.reason
  call('HSET', q[RECORDS], r.id, pack('OUTCOME', r.state - done + DONE, detail and 1 or 0, r.at) .. (detail or ''))
  call('LPUSH', q[ENDS], r.id)
  q[ROOM] = q[ROOM] - 1
end

local function meta_of(r)
  local fields = {}
  if r.key ~= '' then fields[1] = '"key":' .. cjson.encode(r.key) end
  if r.headers ~= '' then fields[#fields + 1] = '"headers":' .. r.headers end
  return fields[1] and '{' .. table.concat(fields, ',') .. '}' or ''
end

local latest, renamed = tonumber(call('HGET', head, 'latest') or 0), 0

-- Finds a free id for a message. Returns nil if the queue has the same message already.
local function free_id(m)
  local id, present = m.id, life.read(q, m.id)
  if not present then return id end
  if m.kind == LIVE and present.kind == LIVE and present.payload == m.payload and present.meta == m.meta then return nil end
  renamed = renamed + 1
  repeat id = id .. '~old' until call('HEXISTS', q[RECORDS], id) + call('HEXISTS', records, id) == 0
  return id
end

local function store_dead(r, m)
  m.arrival, m.more.reason, m.more.attempts, m.more.at = pack('>d', r.at), r.extra.reason, r.extra.attempts, r.at
  life.write(q, m)
  call('ZADD', q[LETTERS], call('HINCRBY', q[QUEUE], 'deaths', 1), m.id)
end

-- A claimed message becomes ready in its old place, as after a release.
local function store_waiting(r, m)
  local arrivedAt = tonumber(sub(r.arrival, 1, 11), 16)
  latest = math.max(arrivedAt, latest + ARRIVAL_STEP)
  m.arrival = pack('>d', latest)
  -- An old time to live counts from the enqueue, and today's from the arrival.
  if r.expiresAt >= 0 then m.more.ttl = r.expiresAt - math.floor(latest) end
  q[BYTES] = q[BYTES] + r.size
  life.write(q, m)
  if r.state == delayed then return life.delay(q, m, arrivedAt) end
  q[LATEST] = math.max(q[LATEST], latest)
  life.enter(q, m)
end

local function move_message(r, payload)
  if r.state == claimed and bit.band(r.flags, isCancelled) ~= 0 then
    if life.read(q, r.id) then return life.count(q, 'cancelled') end
    return life.cancelled(q, { id = r.id, size = 0, meta = '' })
  end
  if r.state == claimed and bit.band(r.flags, isTaken) ~= 0 then return life.count(q, 'dropped') end
  local m = { id = r.id, kind = r.state == dead and DEAD or LIVE, priority = r.priority, attempt = r.attempt,
    deliveries = r.deliveries, enqueuedAt = r.enqueuedAt, payload = payload, headerSize = r.size - #payload,
    diesOnExpiry = bit.band(r.flags, diesOnExpiry) / diesOnExpiry, meta = meta_of(r), more = { errors = r.extra.errors } }
  m.id = free_id(m)
  if not m.id then q[ENQUEUED] = q[ENQUEUED] - 1
  elseif r.state == dead then store_dead(r, m)
  else store_waiting(r, m) end
end

local function delete_old_keys()
  call('UNLINK', unpack(KEYS, firstOldKey))
  call('HSET', head, 'format', 2)
end

-- Returns how many records it has moved.
local function move()
  local moved, bytes = 0, 0
  for _, entry in ipairs(call('ZRANGE', work, 0, perStep - 1)) do
    if bytes > bytesPerStep then break end
    local id = sub(entry, #noArrival + 1)
    local packed, payload = call('HGET', records, id), call('HGET', payloads, id) or ''
    -- The server may have evicted the records.
    local r = packed and decode(id, packed)
    if r and r.state >= done then move_outcome(r) elseif r then move_message(r, payload) end
    call('HDEL', records, id)
    call('HDEL', payloads, id)
    call('ZREM', work, entry)
    moved, bytes = moved + 1, bytes + #(packed or '') + #payload
  end
  call('HSET', head, 'latest', format('%.17g', latest))
  if moved == 0 then
    delete_old_keys()
    q[VERSION] = FORMAT
  end
  return moved
end

local stage = life.has_old_format(q) and 'begin' or call('HGET', head, 'stage')
if not stage then return false end
if q[VERSION] > 1 and q[VERSION] ~= FORMAT then return life.refuse_format(q) end
if verb == 'inspect' then return inspect() end
if verb == 'find_reserved' then return find_reserved(A[3]) end
if verb == 'discard' then return delete_old_keys() end

local moved = ({ begin = begin, listing = list, moving = move })[stage]()
save(q)
return { moved or 0, renamed }
