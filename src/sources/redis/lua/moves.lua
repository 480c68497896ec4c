-- Moves messages between the states, by the same rules as `src/sources/lifecycle` for the other backends.

local function arrived(member) return (unpacked('>d', member)) end

-- The place of a ready message. With ageing it is the arrival plus the waiting time that the priority costs.
function life.place(q, m)
  if not life.has(q, AGED) then return m.priority end
  local ageing = life.rules(q).ageing
  if m.priority > ageing.cap then return STRICT + m.priority end
  return math.min(math.floor(arrived(m.arrival)) + math.floor(m.priority * ageing.stepMs + 0.5), STRICT - 1)
end

function life.update_next_due(q, at)
  if at < q[NEXT_AT] then q[NEXT_AT], q[DUE] = at, at end
end

-- Counts a message in the line of its key, if keys have lines. The message has left the set `m.left`, and is now in
-- another one or in none.
local function move_in_line(q, m, set)
  if life.has(q, LINED) then life.limits().move_in_line(q, m, set) end
end

-- When a ready message expires, if ever. The first claim ends a time to live, but not the timeout of a request.
local function expiry_of(m)
  local timeout = timeout_of(m.id)
  if timeout then return m.enqueuedAt + timeout end
  return m.more.ttl and m.deliveries == 0 and math.min(math.floor(arrived(m.arrival)) + m.more.ttl, FOREVER)
end

-- Makes a message ready, in the position of its arrival.
function life.enter(q, m)
  local member = m.arrival .. m.id
  call('ZADD', q[READY], life.place(q, m), member)
  if life.has(q, AGED) then call('ZADD', q[ARRIVALS], 0, member) end
  local expiresAt = expiry_of(m)
  if expiresAt then
    call('ZADD', q[EXPIRING], expiresAt, member)
    life.set(q, TIMED, true)
    life.update_next_due(q, expiresAt)
  end
  move_in_line(q, m, READY)
  q[WAKE] = q[WAKE] or true
  return 'ready'
end

-- Makes a message ready later, in the position of its arrival.
function life.delay(q, m, till)
  call('ZADD', q[DELAYED], till, m.arrival .. m.id)
  move_in_line(q, m, DELAYED)
  life.update_next_due(q, till)
  return 'delayed'
end

-- Moves a message behind all others of its priority, now or after a delay. Equal delays keep the order.
function life.arrive(q, m, delayMs)
  q[LATEST] = math.max(now, q[LATEST] + ARRIVAL_STEP)
  -- A clock that was set back must not make delays longer.
  local at = delayMs <= 0 and q[LATEST] or math.min(nowRoundedUp + delayMs + math.min(q[LATEST] - now, 1000), FOREVER)
  m.arrival = pack('>d', at)
  life.write(q, m)
  if delayMs <= 0 then return life.enter(q, m) end
  return life.delay(q, m, math.floor(at))
end

-- Delays a retry. This costs the message its position, unless it keeps the place of its key.
local function put_off(q, m, delayMs)
  local keepsPlace = life.has(q, LINED) and life.limits().keeps_place(q, m)
  if not keepsPlace then return life.arrive(q, m, delayMs) end
  life.write(q, m)
  return life.delay(q, m, math.min(nowRoundedUp + delayMs, FOREVER))
end

-- Removes a message from the ready or delayed ones. Returns from which, or nil if it was not there.
function life.leave(q, m)
  local member = m.arrival .. m.id
  if life.has(q, AGED) then call('ZREM', q[ARRIVALS], member) end
  if life.has(q, TIMED) then call('ZREM', q[EXPIRING], member) end
  m.left = call('ZREM', q[READY], member) == 1 and READY or call('ZREM', q[DELAYED], member) == 1 and DELAYED or nil
  return m.left
end

-- Deletes a message. If it is a request, its requester gets a hint.
local function delete(q, m, result)
  if m.kind == LIVE then q[BYTES] = q[BYTES] - m.size end
  call('HDEL', q[RECORDS], m.id)
  move_in_line(q, m)
  life.forget_notes(q, m.id)
  if not timeout_of(m.id) then return end
  publish(q, result and #result <= LONGEST_HINTED and 'reply:' .. m.id .. ':' .. result or 'outcome:' .. m.id)
end

-- Ends a message, and stores its outcome. The outcome of a request has a key of its own, because no retention applies
-- to it. It is not stored if the requester has stopped waiting.
function life.finish(q, m, kind, detail)
  local outcome, timeout = pack('OUTCOME', kind, detail and 1 or 0, now) .. (detail or ''), timeout_of(m.id)
  if timeout then
    local isAwaited = kind < CANCELLED and not life.notes(q, m.id).isCancelled
    if isAwaited then call('SET', key_for(q, m.id), outcome, 'PX', timeout) end
    return delete(q, m, isAwaited and kind == DONE and detail)
  end
  q[BYTES], q[ROOM] = q[BYTES] - m.size, q[ROOM] - 1
  call('HSET', q[RECORDS], m.id, outcome)
  call('RPUSH', q[ENDS], m.id)
  move_in_line(q, m)
  life.forget_notes(q, m.id)
  trim(q)
end

function life.cancelled(q, m)
  life.count(q, 'cancelled')
  life.finish(q, m, CANCELLED)
  return 'cancelled'
end

-- Deletes a message without an outcome.
function life.drop(q, m, total)
  life.count(q, total)
  delete(q, m)
end

-- Ends a message whose failure another queue or its requester gets.
function life.die_elsewhere(q, m, reason)
  life.count(q, 'forwarded')
  life.finish(q, m, ELSEWHERE, reason)
  return 'dead'
end

-- Makes a message a dead letter. An ephemeral queue keeps none.
function life.die(q, m, reason, attempts)
  if timeout_of(m.id) then return life.die_elsewhere(q, m, reason) end
  if life.has(q, EPHEMERAL) then
    life.drop(q, m, 'dropped')
    return 'dead'
  end
  q[BYTES] = q[BYTES] - m.size
  m.kind, m.more.reason, m.more.attempts, m.more.at = DEAD, reason, attempts, now
  life.write(q, m)
  call('ZADD', q[LETTERS], call('HINCRBY', q[QUEUE], 'deaths', 1), m.id)
  move_in_line(q, m)
  life.forget_notes(q, m.id)
  return 'dead'
end

function life.add_error(m, reason)
  local errors = m.more.errors or {}
  errors[#errors + 1] = reason
  if #errors > ERRORS_KEPT then table.remove(errors, 1) end
  m.more.errors = errors
end

-- Counts a failed attempt. The message returns to the queue, or becomes a dead letter after the last attempt.
function life.fail_attempt(q, m, reason, delayMs)
  m.deliveries = m.deliveries + 1
  life.add_error(m, reason)
  if m.attempt >= life.rules(q).maxDeliveries then return life.die(q, m, reason, m.attempt) end
  m.attempt, m.more.returns = m.attempt + 1, nil
  if delayMs > 0 then return put_off(q, m, delayMs) end
  life.write(q, m)
  return life.enter(q, m)
end

-- Returns a message to the queue without counting the attempt. From the eleventh time in a row it adds a growing pause.
function life.return_uncounted(q, m, delayMs)
  m.deliveries, m.more.returns = m.deliveries + 1, (m.more.returns or 0) + 1
  local doublings = m.more.returns - 11
  local pauseMs = doublings < 0 and 0 or math.min(1000, 10 * 2 ^ doublings)
  if delayMs > 0 then return put_off(q, m, math.max(delayMs, pauseMs)) end
  life.write(q, m)
  if pauseMs > 0 then return life.delay(q, m, nowRoundedUp + pauseMs) end
  return life.enter(q, m)
end

local function expire(q, m)
  if m.diesOnExpiry == 1 then return life.die(q, m, 'its time to live ran out', 0) end
  life.count(q, 'expired')
  life.finish(q, m, EXPIRED)
end

function life.id_of(claim) return sub(claim, string.find(claim, '\n', 1, true) + 1) end
function life.fence_of(claim) return tonumber(sub(claim, 1, 14), 16) end

local function end_lease(q, m, claim)
  call('ZREM', q[CLAIMS], claim)
  m.left = CLAIMS
  if life.notes(q, m.id).isCancelled then return life.cancelled(q, m) end
  if sub(claim, 15, 15) == '!' then return life.drop(q, m, 'dropped') end
  life.fail_attempt(q, m, 'the lease ended on attempt ' .. m.attempt .. ' of ' .. life.rules(q).maxDeliveries, 0)
end

local function end_delay(q, m, member)
  call('ZREM', q[DELAYED], member)
  m.left = DELAYED
  -- A message that arrives in the same millisecond comes later.
  q[LATEST] = math.max(q[LATEST], arrived(m.arrival))
  life.enter(q, m)
end

local function end_time_to_live(q, m)
  life.leave(q, m)
  expire(q, m)
end

-- `do_what_is_due` stops at its limit. So a message may still hold its id, although its time to live is over.
function life.expire_if_due(q, id)
  local m = life.read(q, id)
  if not m or m.kind ~= LIVE then return end
  local member = m.arrival .. id
  if tonumber(call('ZSCORE', q[DELAYED], member) or FOREVER) <= now then end_delay(q, m, member) end
  if tonumber(call('ZSCORE', q[EXPIRING], member) or FOREVER) <= now then end_time_to_live(q, m) end
end

-- Ends up to `limit` leases, delays and times to live whose time has come. Returns how many.
function life.do_what_is_due(q, limit)
  local moved, nextAt = 0, FOREVER
  for _, each in ipairs({ { q[CLAIMS], end_lease }, { q[DELAYED], end_delay }, { q[EXPIRING], end_time_to_live } }) do
    local due = moved < limit and call('ZRANGEBYSCORE', each[1], '-inf', now, 'LIMIT', 0, limit - moved) or {}
    for _, entry in ipairs(due) do
      local m = life.message_of(q, entry, each[1] == q[CLAIMS] and life.id_of(entry))
      if m then each[2](q, m, entry) end
    end
    moved = moved + #due
  end
  if q[RARE] >= GATED then
    local opened
    opened, nextAt = life.limits().open_lines(q, limit - moved)
    moved = moved + opened
  end
  for _, key in ipairs({ q[CLAIMS], q[DELAYED], q[EXPIRING] }) do
    nextAt = math.min(nextAt, tonumber(call('ZRANGE', key, 0, 0, 'WITHSCORES')[2] or FOREVER))
  end
  life.set(q, TIMED, call('EXISTS', q[EXPIRING]) == 1)
  q[NEXT_AT], q[DUE] = nextAt, false
  return moved
end

-- Does what is due before the steps of a call. That begins with a delete, after which a full server takes every write. So a
-- new enqueue writes first, to be refused. A repeated one does not, because it must get its stored answer.
function life.catch_up(q, isNewEnqueue)
  if isNewEnqueue then call('HSET', q[QUEUE], 'state', q[STORED]) end
  life.do_what_is_due(q, STEP)
end

-- Takes the first ready messages of a queue that has ageing or times to live.
local function take_first(q, max)
  local taken = {}
  -- Expired messages may come first. If five rounds find only those, the client claims again at once.
  for _ = 1, 5 do
    local members = #taken < max and call('ZRANGE', q[READY], 0, max - #taken - 1) or {}
    if not members[1] then break end
    call('ZREM', q[READY], unpack(members))
    if life.has(q, AGED) then call('ZREM', q[ARRIVALS], unpack(members)) end
    local ends = life.has(q, TIMED) and call('ZMSCORE', q[EXPIRING], unpack(members)) or {}
    if ends[1] ~= nil then call('ZREM', q[EXPIRING], unpack(members)) end
    for i, member in ipairs(members) do
      local m = ends[i] and tonumber(ends[i]) <= now and life.message_of(q, member)
      if m then expire(q, m) else taken[#taken + 1] = member end
    end
  end
  return taken
end

-- Takes ready messages from a queue that is paused, or has ageing, times to live or limits on claims. The first claim
-- gets this fence.
function life.take_ready(q, max, fence)
  if life.has(q, PAUSED) then return {} end
  if q[RARE] < GATED then return take_first(q, max) end
  local limits = life.limits()
  local room = math.min(max, (limits.room(q)))
  local taken = life.has(q, LINED) and limits.take_in_turn(q, room, fence) or take_first(q, room)
  limits.start(q, fence, #taken)
  return taken
end

-- Adds to the reply to a claim why there are not more messages: the fence is 0 if the queue is paused, and the end of
-- the leases is negative if limits hold all ready messages back.
function life.explain_claim(q, reply)
  if life.has(q, PAUSED) then reply[2] = 0 end
  if q[RARE] >= GATED and life.limits().are_holding_all(q) then reply[3] = -reply[3] end
end
