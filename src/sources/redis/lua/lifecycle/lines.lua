-- Lets the keys of a queue take turns. The ready messages of one key are its key queue. The twin of this file and the
-- stored keys call that a line:
--
--   :lines    a record for each key
--   :keyed    the ready messages by key, priority and arrival
--   :open     the lines whose first message can start, by priority, turn and arrival
--   :opening  the lines that open later, or that are not needed later, by that instant
--
-- An entry is a ready message in its line: its priority and then its member. `line.front` is the first entry if the line is
-- open, and '' otherwise.

local key_for = QueueStore.key_for

local function entry_of(message) return pack_struct('>H', message.priority) .. Message.member_of(message) end
local function priority_in(entry) return (unpack_struct('>H', entry)) end
local function member_in(entry) return sub(entry, 3) end

-- Whether an entry may come before another one. Compares numbers, because Lua compares texts by the server's language.
local function precedes(entry, other)
  local priority, arrivedAt = unpack_struct('>Hd', entry)
  local otherPriority, otherArrivedAt = unpack_struct('>Hd', other)
  return priority < otherPriority or priority == otherPriority and arrivedAt <= otherArrivedAt
end

-- A line in `:open`: the arrival of its first entry, and its key.
local function open_member(key, front) return sub(front, 3, 2 + ARRIVAL_SIZE) .. key end

local function read_line(queue, key)
  local stored = call('HGET', key_for(queue, 'lines'), key)
  local packed = stored or pack_struct(LINE_LAYOUT, Gate.of(queue).turn + 1, 0, 0, 0, 0, 0, NEVER)
  local turn, ready, claimed, waiting, isPaused, cooldownEndsAt, dueAt, frontAt = unpack_struct(LINE_LAYOUT, packed)
  return { key = key, turn = turn, ready = ready, claimed = claimed, waiting = waiting, isPaused = isPaused == 1,
    cooldownEndsAt = cooldownEndsAt, dueAt = dueAt, front = sub(packed, frontAt), isStored = stored ~= false }
end

local function write_line(queue, line)
  local head = pack_struct(LINE_LAYOUT, line.turn, line.ready, line.claimed, line.waiting, line.isPaused and 1 or 0,
    line.cooldownEndsAt, line.dueAt)
  call('HSET', key_for(queue, 'lines'), line.key, head .. line.front)
end

local function rate_of_keys(queue)
  local rate = QueueStore.settings(queue).rate
  return rate and rate.perKey and rate
end

-- Why a line is closed although it has ready messages. nil if it is open.
local function hold_on_line(queue, line)
  if line.key == NO_KEY then return nil end
  if line.isPaused then return { limit = 'pause', endsAt = NEVER } end
  local perKey = QueueStore.settings(queue).perKey or {}
  local taken = line.claimed + (perKey.whenFailed == 'wait' and line.waiting or 0)
  if taken >= (perKey.concurrency or NEVER) then return { limit = 'perKey', endsAt = NEVER } end
  local _, hold = Gate.timed_room(queue, line.key, line.cooldownEndsAt, rate_of_keys(queue))
  return hold
end

-- Called when the server has evicted messages or lines. The end of the call counts all anew.
function Lines.recount_later(queue) Gate.of(queue).needsRecount = true end

local function front_of(queue, key)
  local prefix = Gate.prefix_of(key)
  local first = call('ZRANGEBYLEX', key_for(queue, 'keyed'), '[' .. prefix, '(' .. prefix .. '\255\255\255', 'LIMIT', 0, 1)[1]
  if not first then Lines.recount_later(queue) end
  return first and sub(first, #prefix + 1) or ''
end

-- When the last cooldown and the last start of a key do not count any more.
local function counts_until(queue, line)
  local rate = rate_of_keys(queue)
  local hasStarts = rate and Gate.count_starts(queue, line.key, rate) > 0
  return math.max(line.cooldownEndsAt, hasStarts and now + rate.perMs or 0)
end

-- Decides whether a line is open, and when time changes that. Returns false if the line can be deleted.
local function arrange(queue, line)
  line.dueAt = NEVER
  if line.ready > 0 then
    local hold = hold_on_line(queue, line)
    if hold then line.front, line.dueAt = '', hold.endsAt
    elseif line.front == '' then line.front = front_of(queue, line.key) end
    return true
  end
  line.front = ''
  if line.claimed + line.waiting > 0 or line.isPaused then return true end
  local unusedAt = counts_until(queue, line)
  if unusedAt > now then line.dueAt = math.ceil(unusedAt / FORGET_LINES_EVERY_MS) * FORGET_LINES_EVERY_MS end
  return unusedAt > now
end

local function held_back_in(line) return line.front == '' and line.ready or 0 end

-- Changes a line, and opens or closes it. `change` sets `front` to '' if another message may be the first now.
local function change_line(queue, line, change)
  local gate, key = Gate.of(queue), line.key
  local oldFront, oldTurn, oldDueAt, oldHeldBack = line.front, line.turn, line.dueAt, held_back_in(line)
  if change then change(line) end
  local isNeeded = arrange(queue, line)
  gate.heldBack = gate.heldBack + held_back_in(line) - oldHeldBack
  if oldFront ~= '' and oldFront ~= line.front then call('ZREM', key_for(queue, 'open'), open_member(key, oldFront)) end
  if line.front ~= '' and (oldFront ~= line.front or oldTurn ~= line.turn) then
    call('ZADD', key_for(queue, 'open'), priority_in(line.front) * MAX_TURN + line.turn, open_member(key, line.front))
  end
  if line.dueAt ~= oldDueAt then
    local opening = key_for(queue, 'opening')
    if line.dueAt == NEVER then gate.timedLines = gate.timedLines - call('ZREM', opening, key)
    else gate.timedLines = gate.timedLines + call('ZADD', opening, line.dueAt, key) end
    QueueStore.update_next_due_at(queue, line.dueAt)
  end
  if isNeeded then write_line(queue, line)
  elseif line.isStored then
    call('HDEL', key_for(queue, 'lines'), key)
    if rate_of_keys(queue) and key ~= NO_KEY then Gate.remove_starts(queue, key) end
  end
end

function Lines.change_line(queue, key, change) change_line(queue, read_line(queue, key), change) end

-- How a message in this set counts in its line. A message that waits for its first try does not count.
local function role_of(message, set)
  return set == READY_KEY and 'ready' or set == CLAIMED_KEY and 'claimed' or
    set == DELAYED_KEY and message.deliveries > 0 and 'waiting'
end

-- Counts a message that has left `message.leftSet`, and is now in another set or in none.
function Lines.move_in_line(queue, message, set)
  local from, to = role_of(message, message.leftSet), role_of(message, set)
  message.leftSet = nil
  -- A ready message that stays ready may have another position.
  if from == to and to ~= 'ready' then return end
  local key, entry = Message.key_of(message), entry_of(message)
  if from == 'ready' then call('ZREM', key_for(queue, 'keyed'), Gate.prefix_of(key) .. entry) end
  if to == 'ready' then call('ZADD', key_for(queue, 'keyed'), 0, Gate.prefix_of(key) .. entry) end
  Lines.change_line(queue, key, function(line)
    if from then line[from] = line[from] - 1 end
    if to then line[to] = line[to] + 1 end
    if line.front ~= '' and (from == 'ready' or to == 'ready') and precedes(entry, line.front) then line.front = '' end
  end)
end

-- Takes the first message of an open line for the claim with this fence. The line then stands behind all others that wait
-- for the present turn.
local function take_turn(queue, line, fence)
  local gate, rate, member = Gate.of(queue), rate_of_keys(queue), member_in(line.front)
  call('ZREM', queue[READY_KEY], member)
  if QueueStore.has(queue, HAS_TTLS) then call('ZREM', queue[EXPIRING_KEY], member) end
  call('ZREM', key_for(queue, 'keyed'), Gate.prefix_of(line.key) .. line.front)
  if rate and line.key ~= NO_KEY then Gate.add_starts(queue, line.key, rate, fence, 1) end
  change_line(queue, line, function()
    line.ready, line.claimed, line.front = line.ready - 1, line.claimed + 1, ''
    gate.turn = math.max(gate.turn, line.turn)
    line.turn = gate.turn + 1
  end)
end

-- Takes the first message of the first open line, up to `max` times. Returns their members.
function Lines.take_in_turn(queue, max, fence)
  local taken, gate = {}, Gate.of(queue)
  for _ = 1, max do
    local first = call('ZRANGE', key_for(queue, 'open'), 0, 0)[1]
    if not first then
      if gate.heldBack ~= call('ZCARD', queue[READY_KEY]) then Lines.recount_later(queue) end
      break
    end
    local line = read_line(queue, sub(first, ARRIVAL_SIZE + 1))
    local member = member_in(line.front)
    local isExpired = QueueStore.has(queue, HAS_TTLS) and Upkeep.is_due(queue, EXPIRING_KEY, member)
    local expired = isExpired and QueueStore.message_of(queue, READY_KEY, member)
    if line.front == '' then Lines.recount_later(queue) end
    if gate.needsRecount then break end
    if expired then
      QueueStore.detach(queue, expired)
      Upkeep.expire(queue, expired)
    else
      take_turn(queue, line, fence + #taken)
      taken[#taken + 1] = member
    end
  end
  return taken
end

-- Opens up to `limit` lines whose time has come, or deletes them if they are unused. Returns how many.
function Lines.do_what_is_due_in_lines(queue, limit)
  local opening = key_for(queue, 'opening')
  if call('ZCARD', opening) ~= Gate.of(queue).timedLines then Lines.recount_later(queue) end
  local keys = call('ZRANGEBYSCORE', opening, '-inf', now, 'LIMIT', 0, limit)
  for _, key in ipairs(keys) do Lines.change_line(queue, key) end
  return #keys
end

-- Starts a cooldown for the key of a message, or for the whole queue if the message has no line of its own.
function Lines.cool_down(queue, message, cooldownMs)
  local function extend(gate) gate.cooldownEndsAt = math.max(gate.cooldownEndsAt, QueueStore.instant_in(cooldownMs)) end
  local key = QueueStore.has(queue, HAS_LINES) and Message.key_of(message) or NO_KEY
  if key ~= NO_KEY then return Lines.change_line(queue, key, extend) end
  extend(Gate.of(queue))
  QueueStore.set_flag(queue, HAS_GATE, true)
end

-- Removes the start of a claim whose message no handler has seen, from the gate that has counted it.
function Lines.remove_start_of(queue, message, claim)
  Gate.remove_start(queue, rate_of_keys(queue) and Message.key_of(message) or NO_KEY, ClaimName.fence_of(claim))
end

-- Whether a message keeps its position while it waits for its retry.
function Lines.keeps_place(queue, message)
  local perKey = QueueStore.settings(queue).perKey
  return perKey and perKey.whenFailed == 'wait' and Message.key_of(message) ~= NO_KEY
end

-- How many messages of its key come before a ready message, and the hold on its line.
function Lines.position_of(queue, message)
  local key = Message.key_of(message)
  local prefix = Gate.prefix_of(key)
  local ahead = call('ZLEXCOUNT', key_for(queue, 'keyed'), '[' .. prefix, '(' .. prefix .. entry_of(message))
  return ahead, hold_on_line(queue, read_line(queue, key))
end

-- The set with the messages that fill the key of a ready message. nil if the key has room, or another hold comes first.
function Lines.blocking_set_of(queue, message)
  local line = read_line(queue, Message.key_of(message))
  local hold = hold_on_line(queue, line)
  if hold and hold.limit == 'perKey' then return line.claimed > 0 and CLAIMED_KEY or DELAYED_KEY end
end

-- Applies changed settings to all lines.
function Lines.rearrange_lines(queue)
  for _, key in ipairs(call('HKEYS', key_for(queue, 'lines'))) do Lines.change_line(queue, key) end
end

-- Makes the lines of a queue anew from its messages, or only deletes them if its keys take no turns.
function Lines.recount(queue)
  local gate = Gate.of(queue)
  for _, suffix in ipairs({ 'lines', 'keyed', 'open', 'opening' }) do call('UNLINK', key_for(queue, suffix)) end
  gate.turn, gate.heldBack, gate.timedLines = 0, 0, 0
  for _, set in ipairs(QueueStore.has(queue, HAS_LINES) and { READY_KEY, CLAIMED_KEY, DELAYED_KEY } or {}) do
    for _, member in ipairs(call('ZRANGE', queue[set], 0, -1)) do
      local message = QueueStore.message_of(queue, set, member)
      if message then Lines.move_in_line(queue, message, set) end
    end
  end
  gate.needsRecount = false
end
