-- Stores messages that have more than a payload, and messages in queues with limits.

-- Reads message `i` of a batch from the arguments: all ids, then all payloads. Unless the batch has one priority and
-- nothing else, the details for the script follow, and then those that only clients read.
local function given(at, count, i, priority)
  local id, payload = A[at + i], A[at + count + i]
  local m = { id = id, payload = payload, size = #payload, kind = LIVE, attempt = 1, deliveries = 0, enqueuedAt = now,
    headerSize = 0, diesOnExpiry = 0, priority = tonumber(priority), meta = '', more = {}, delayMs = 0 }
  if not m.priority then
    local ttl, isReplacing, isCopy
    m.meta, m.priority, m.delayMs, ttl, m.diesOnExpiry, isReplacing, isCopy, m.headerSize =
      A[at + 3 * count + i], string.match(A[at + 2 * count + i], '^(%d+) (%d+) (%d+) (%d) (%d) (%d) (%d+)$')
    m.priority, m.delayMs, m.diesOnExpiry = tonumber(m.priority), tonumber(m.delayMs), tonumber(m.diesOnExpiry)
    m.headerSize, m.isReplacing, m.isCopy = tonumber(m.headerSize), isReplacing == '1', isCopy == '1'
    m.more.ttl, m.size = tonumber(ttl) > 0 and tonumber(ttl) or nil, #payload + m.headerSize
  end
  return m
end

-- Decides what happens to a new message. Also returns the message or outcome that has its id. The ids of cancelled and
-- expired messages are free. `leaving` is the id of the message that the same settlement ends. That id is free only if the
-- queue keeps no outcomes.
local function fate_of(q, m, leaving)
  if m.id == leaving then
    local retention = life.rules(q).retention
    return retention.outcomesMs > 0 and retention.maxOutcomes > 0 and 'duplicate' or 'enqueued'
  end
  local present = life.read(q, m.id)
  if not present then return 'enqueued' end
  if present.kind >= CANCELLED or present.kind >= DONE and not life.find(q, m.id) then return 'enqueued', present end
  -- The outcome of the leaving message may push this one out.
  if leaving and q[ROOM] <= 0 and call('LPOS', q[ENDS], m.id, 'MAXLEN', 1 - q[ROOM]) then return 'enqueued' end
  if not m.isReplacing or present.kind ~= LIVE then return 'duplicate' end
  local member = present.arrival .. m.id
  local waits = call('ZSCORE', q[READY], member) or call('ZSCORE', q[DELAYED], member)
  return waits and 'replaced' or 'duplicate', present
end

-- The ready message that arrived first. Without ageing, compares the first message of each priority.
function life.oldest_ready(q)
  if life.has(q, AGED) then return call('ZRANGE', q[ARRIVALS], 0, 0)[1] end
  local oldest, first = nil, call('ZRANGE', q[READY], 0, 0, 'WITHSCORES')
  while first[1] do
    if not oldest or unpacked('>d', first[1]) < unpacked('>d', oldest) then oldest = first[1] end
    first = call('ZRANGEBYSCORE', q[READY], '(' .. first[2], '+inf', 'WITHSCORES', 'LIMIT', 0, 1)
  end
  return oldest
end

-- Takes old messages out until `length` messages of `bytes` fit. If they cannot fit, takes none and returns the error.
-- The second result is for `drop_all`.
--
-- Never takes the messages in `replacedIds`, because the same step replaces them. `phase` is as in `store`.
function life.make_room(q, length, bytes, replacedIds, phase)
  local limits, taken, bound = life.rules(q).limits, {}, nil
  local held = call('ZCARD', q[READY]) + call('ZCARD', q[DELAYED]) + call('ZCARD', q[CLAIMS])
  -- The size may still count messages that the server has evicted.
  if held == 0 then q[BYTES] = 0 end
  local charge = q[BYTES] + bytes
  held = held + length
  -- A batch above a limit never fits, so take nothing out. Leave the ready messages out of `held`, so that the error names
  -- the limit that dropping cannot meet.
  local isHopeless = limits.whenFull == 'dropOldest' and not next(replacedIds) and
    (limits.maxLength ~= cjson.null and length > limits.maxLength or limits.maxBytes ~= cjson.null and bytes > limits.maxBytes)
  if isHopeless then held = held - call('ZCARD', q[READY]) end
  while true do
    bound = length > 0 and limits.maxLength ~= cjson.null and held > limits.maxLength and 'maxLength' or
      bytes > 0 and limits.maxBytes ~= cjson.null and charge > limits.maxBytes and 'maxBytes' or nil
    local oldest = bound and not isHopeless and limits.whenFull == 'dropOldest' and life.oldest_ready(q)
    if not oldest then break end
    local m = life.message_of(q, oldest)
    if m then
      life.leave(q, m)
      taken[#taken + 1] = m
    end
    if not m or not replacedIds[m.id] then held, charge = held - 1, charge - (m and m.size or 0) end
  end
  if phase == 'store' then bound = nil end
  local pushedOut = {}
  for _, m in ipairs(taken) do
    if bound or phase == 'check' or replacedIds[m.id] then life.enter(q, m) else pushedOut[#pushedOut + 1] = m end
  end
  return bound and { '!', 'full', q[QUEUE], bound, limits[bound] } or nil, pushedOut
end

-- Call it after the new messages have arrived. Otherwise their key could be without a line for a moment, and lose its turn.
function life.drop_all(q, pushedOut)
  for _, m in ipairs(pushedOut) do life.drop(q, m, 'dropped') end
end

-- The error if a payload of a batch is too large.
local function refuse_size(q, at, count)
  for i = at + count + 1, at + 2 * count do
    if #A[i] > q[LARGEST] then return { '!', 'limit', 'maxPayloadBytes', q[LARGEST], #A[i] } end
  end
end

-- Ends a copy that was stored although it does not fit.
local function turn_away(q, m, refusal)
  life.leave(q, m)
  if life.has(q, EPHEMERAL) or life.rules(q).limits.whenFull == 'dropOldest' then return life.drop(q, m, 'dropped') end
  life.count(q, 'missed')
  life.die(q, m, 'the queue had no room for it within ' .. refusal[refusal[2] == 'full' and 4 or 3], 0)
end

-- Stores a batch in order, all messages or none. Returns what happened to each, or the error.
--
-- A settlement that forwards to several queues runs the two phases apart: `check` only returns the error, and `store`
-- then cannot fail. `leaving` is the id of the message that leaves this queue between the two.
--
-- No limit refuses a batch of copies, because other queues get it too.
function life.store(q, at, count, priority, phase, leaving)
  local refusal = refuse_size(q, at, count)
  if life.has(q, TOPIC) then
    if refusal or phase == 'check' then return refusal end
    return life.fan_out(q, at, count, priority)
  end
  if q[NEXT_AT] <= now then for i = 1, count do life.expire_if_due(q, A[at + i]) end end
  local batch, fates, seen, replacedIds, length, bytes = {}, {}, {}, {}, 0, 0
  for i = 1, count do
    local m = given(at, count, i, priority)
    local fate, present = 'duplicate', nil
    if not seen[m.id] then fate, present = fate_of(q, m, leaving) end
    if fate == 'enqueued' then length = length + 1 end
    if fate ~= 'duplicate' then bytes = bytes + m.size end
    if fate == 'replaced' then bytes, replacedIds[m.id] = bytes - present.size, true end
    batch[i], fates[i], seen[m.id] = m, fate, true
  end
  local areCopies = q.getsCopies or count > 0 and batch[1].isCopy
  if areCopies and phase == 'check' then return end
  if areCopies then phase = nil end
  local pushedOut = {}
  if not refusal and life.has(q, BOUND) then refusal, pushedOut = life.make_room(q, length, bytes, replacedIds, phase) end
  if phase == 'check' or (refusal and not areCopies) then return refusal end
  life.end_idle(q)
  local isUsual, outcomes = true, {}
  for i, m in ipairs(batch) do
    if fates[i] ~= 'duplicate' then
      local present = life.read(q, m.id)
      if fates[i] == 'enqueued' then
        outcomes[#outcomes + 1] = present
        q[ENQUEUED] = q[ENQUEUED] + 1
      else
        life.leave(q, present)
        move_in_line(q, present)
        q[BYTES] = q[BYTES] - present.size
      end
      q[BYTES] = q[BYTES] + m.size
      life.arrive(q, m, m.delayMs)
      if refusal then turn_away(q, m, refusal) end
    end
    isUsual = isUsual and fates[i] == 'enqueued'
  end
  life.blank_outcomes(q, outcomes)
  life.drop_all(q, pushedOut)
  return isUsual and 1 or fates
end

function life.enqueue(q, at) return life.store(q, at + 1, tonumber(A[at]), A[at + 1]) end
