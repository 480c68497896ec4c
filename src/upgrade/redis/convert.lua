-- Converts one Redis queue from format 1 to the current format. `store.ts` calls this script repeatedly. Each call is
-- atomic, and the old hash `:q` records which stage comes next:
--
--   format 1        begin   locks out old and new processes, and moves the settings and totals
--   stage listing   list    adds a batch of record ids to `:upgrade`, sorted in the order in which they must move
--   stage moving    move    converts a batch of records. The last call sets the queue's version to the current format
--
-- `:q` is kept afterwards, with format 2, because that tells an old process that it must not write.
--
-- The queue may already have messages in the current format. So this script stores messages through the same modules as
-- an enqueue.

local queue, verb, args = ownQueue, ARGV[2], cjson.decode(ARGV[3])

-- The keys of the old format come after the queue's current keys, in the order of `OLD_SUFFIXES` in `store.ts`.
local firstOldKey = FAILED_KEY + 1
local records, payloads, work, head = KEYS[firstOldKey], KEYS[firstOldKey + 1], KEYS[firstOldKey + 2], KEYS[#KEYS]

local perBatch, bytesPerBatch = 500, 8 * 1024 * 1024
-- The states of an old record. States from `done` upwards are outcomes, in the same order as the current kinds.
local delayed, claimed, dead, done = 1, 2, 3, 4
local isTaken, isCancelled, deadLettersOnExpiry = 1, 2, 8
-- An old arrival consists of 11 hexadecimal digits for the time, and 8 for a counter.
local noArrival = string.rep('0', 19)

local function decode(id, packed)
  local old, rest, _ = { id = id }, nil, nil
  old.state, old.flags, _, old.size, old.deliveries, _, old.at, _, rest = unpack_struct('>BBBI4I4ddHc0', packed)
  if old.state < done then
    old.expiresAt, old.arrival, old.priority, old.attempt, old.enqueuedAt, old.key, old.headers, rest =
      unpack_struct('>dc19HI4dI4c0I4c0', packed, rest)
  end
  old.extra = rest <= #packed and cmsgpack.unpack(sub(packed, rest)) or {}
  return old
end

local function inspect()
  local messages = call('HLEN', payloads)
  local outcomes = math.max(0, call('HLEN', records) - messages)
  return { messages = messages, outcomes = outcomes, isEphemeral = QueueStore.has(queue, IS_EPHEMERAL) }
end

-- Scans one page of ids. Returns the next cursor, and a message id that is now reserved, if it has found one.
local function find_reserved(cursor)
  local found = call('HSCAN', payloads, cursor, 'MATCH', REQUEST_PREFIX .. '*', 'COUNT', MAX_PER_OPERATION)
  return { cursor = found[1], id = found[2][1] }
end

-- Stores each old setting that the queue does not have yet. A setting that the queue rejects is skipped.
local function move_settings()
  for _, name in ipairs({ 'codec', 'maxDeliveries', 'ageing', 'limits', 'retention' }) do
    local text = call('HGET', head, 'setting:' .. name) or name == 'codec' and '"json"'
    if text and name == 'limits' then text = sub(text, 1, -2) .. ',"maxClaimed":null}' end
    if text then Settings.change_settings(queue, { settings = { [name] = text } }) end
  end
end

local function begin()
  call('HSET', head, 'format', 2, 'stage', 'listing', 'cursor', 0, 'latest', 0)
  Transient.end_idle(queue)
  move_settings()
  local function total(name) return tonumber(call('HGET', head, name) or 0) end
  queue[ENQUEUED], queue[ACKED] = queue[ENQUEUED] + total('enqueued'), queue[ACKED] + total('acked')
  for _, name in ipairs(RARE_TOTALS) do
    call('HINCRBY', queue[QUEUE_KEY], name, total(name))
  end
  local state = call('HGET', head, 'state')
  -- The seventh number of the old state says whether the queue is paused.
  if state and unpack_struct('>d', state, 6 * 8 + 1) ~= 0 then QueueStore.set_flag(queue, IS_PAUSED, true) end
  queue[VERSION] = 1
end

-- Adds a batch of records to the work list. Its order is: outcomes (newest first), then messages by arrival, then dead
-- letters in the order in which they died.
local function list()
  local found = call('HSCAN', records, call('HGET', head, 'cursor'), 'COUNT', perBatch)
  for i = 1, #found[2], 2 do
    -- Skip a value that cannot be decoded, as the old release did.
    local isRecord, old = pcall(decode, found[2][i], found[2][i + 1])
    if isRecord then
      local order = old.state >= done and -old.at or old.state == dead and old.extra.number or 0
      call('ZADD', work, order, (old.arrival or noArrival) .. old.id)
    end
  end
  call('HSET', head, 'cursor', found[1], 'stage', found[1] == '0' and 'moving' or 'listing')
end

-- Stores an outcome as the oldest one. Skips it if it is past its retention, or if its id is reserved or already in
-- use.
local function move_outcome(old)
  local isForgotten = old.at + QueueStore.settings(queue).retention.outcomesMs <= now
  local isReserved = sub(old.id, 1, #REQUEST_PREFIX) == REQUEST_PREFIX
  if isForgotten or isReserved or call('HEXISTS', queue[MESSAGES_KEY], old.id) == 1 then return end
  local detail = old.extra.result or old.extra.reason
  call('HSET', queue[MESSAGES_KEY], old.id, Message.encode_outcome(old.state - done + DONE, old.at, detail))
  call('LPUSH', queue[ENDED_KEY], old.id)
  queue[OUTCOME_ROOM] = queue[OUTCOME_ROOM] - 1
end

local function meta_of(old)
  local fields = {}
  if old.key ~= '' then fields[1] = '"key":' .. cjson.encode(old.key) end
  if old.headers ~= '' then fields[#fields + 1] = '"headers":' .. old.headers end
  return fields[1] and '{' .. table.concat(fields, ',') .. '}' or ''
end

local latest, renamed = tonumber(call('HGET', head, 'latest') or 0), 0

-- Returns a free id for an old message, adding `~old` if necessary. Returns nil if the queue already has a message with
-- the same id, payload, key and headers, and neither message is dead or finished.
local function free_id(message)
  local id, present = message.id, QueueStore.read(queue, message.id)
  if not present then return id end
  local isSame = Message.payload_of(present) == message.payload and present.meta == message.meta
  if isSame and message.kind == LIVE and present.kind == LIVE then return nil end
  renamed = renamed + 1
  repeat id = id .. '~old' until call('HEXISTS', queue[MESSAGES_KEY], id) + call('HEXISTS', records, id) == 0
  return id
end

local function store_dead(old, message)
  message.arrival = pack_struct(ARRIVAL_LAYOUT, old.at)
  message.more.reason, message.more.attempts, message.more.at = old.extra.reason, old.extra.attempts, old.at
  QueueStore.write(queue, message)
  call('ZADD', queue[DEAD_KEY], call('HINCRBY', queue[QUEUE_KEY], 'deaths', 1), message.id)
end

-- Stores a ready, delayed or claimed message. A claimed message becomes ready in its old position, as after a release.
local function store_waiting(old, message)
  local arrivedAt = tonumber(sub(old.arrival, 1, 11), 16)
  latest = math.max(arrivedAt, latest + arrival_gap_at(latest))
  message.arrival = pack_struct(ARRIVAL_LAYOUT, latest)
  -- The old format stores an absolute expiry time. The current time to live counts from the arrival.
  if old.expiresAt >= 0 then message.more.ttl = old.expiresAt - math.floor(latest) end
  queue[BYTES] = queue[BYTES] + old.size
  QueueStore.write(queue, message)
  if old.state == delayed then return QueueStore.restore_later(queue, message, arrivedAt) end
  queue[LAST_ARRIVAL] = math.max(queue[LAST_ARRIVAL], latest)
  QueueStore.restore(queue, message)
end

local function move_message(old, payload)
  if old.state == claimed and bit.band(old.flags, isCancelled) ~= 0 then
    if QueueStore.read(queue, old.id) then return QueueStore.count(queue, 'cancelled') end
    return QueueStore.finish(queue, { id = old.id, size = 0, meta = '' }, CANCELLED, 'cancelled')
  end
  if old.state == claimed and bit.band(old.flags, isTaken) ~= 0 then return QueueStore.count(queue, 'dropped') end
  local message = { id = old.id, kind = old.state == dead and DEAD or LIVE, priority = old.priority, attempt = old.attempt,
    deliveries = old.deliveries, enqueuedAt = old.enqueuedAt, payload = payload, headerSize = old.size - #payload,
    deadLettersOnExpiry = bit.band(old.flags, deadLettersOnExpiry) ~= 0, meta = meta_of(old), more = { errors = old.extra.errors } }
  message.id = free_id(message)
  if not message.id then queue[ENQUEUED] = queue[ENQUEUED] - 1
  elseif old.state == dead then store_dead(old, message)
  else store_waiting(old, message) end
end

local function delete_old_keys()
  call('UNLINK', unpack(KEYS, firstOldKey))
  call('HSET', head, 'format', 2)
end

-- Converts one batch of records from the work list, and returns how many. When the list is empty, it finishes the
-- upgrade.
local function move()
  local moved, bytes = 0, 0
  for _, entry in ipairs(call('ZRANGE', work, 0, perBatch - 1)) do
    if bytes > bytesPerBatch then break end
    local id = sub(entry, #noArrival + 1)
    local packed, payload = call('HGET', records, id), call('HGET', payloads, id) or ''
    -- The record can be missing, if the server has evicted the hash of records.
    local old = packed and decode(id, packed)
    if old and old.state >= done then move_outcome(old) elseif old then move_message(old, payload) end
    call('HDEL', records, id)
    call('HDEL', payloads, id)
    call('ZREM', work, entry)
    moved, bytes = moved + 1, bytes + #(packed or '') + #payload
  end
  call('HSET', head, 'latest', format('%.17g', latest))
  if moved == 0 then
    delete_old_keys()
    Format.update(queue)
  end
  return moved
end

local stage = Format.has_old_format(queue) and 'begin' or call('HGET', head, 'stage')
if not stage then return false end
local refusal = queue[VERSION] > 1 and Format.check(queue) or Access.verify(queue, '')
if refusal then return Wire.refuse(refusal) end
if verb == 'inspect' then return Wire.encode(inspect()) end
if verb == 'find_reserved' then return Wire.encode(find_reserved(args.cursor)) end
if verb == 'discard' then return delete_old_keys() end

local moved = ({ begin = begin, listing = list, moving = move })[stage]()
save_queue(queue)
return Wire.encode({ moved = moved or 0, renamed = renamed })
