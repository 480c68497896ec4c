-- Lets the keys of a queue take turns, by the rules of `src/sources/lifecycle/lines.ts`. The ready messages of one key
-- form a line. A queue with lines has these keys:
--
--   lines    a record for each key
--   keyed    the ready messages by key, priority and arrival
--   open     the lines whose first message can start, by priority, turn and arrival
--   opening  the lines that open later, or that are not needed later, by that time

-- A line that only remembers a rest or a start is deleted at the next of these times, so that consumers rarely wake up.
local FORGET_EVERY = 10000

-- The key of a message. Messages without a key have one line together.
local function key_of(m)
  -- Decodes the key without the headers. They may have half of a surrogate pair, which `cjson` refuses.
  m.key = m.key or cjson.decode(m.meta:match('^{"key":(.-"),"headers":') or m.meta:match('^{"key":(.*)}$') or '""')
  return m.key
end

-- The line of a key. `front` is its first message if the line is open.
local function read_line(q, key)
  local packed = call('HGET', key_for(q, 'lines'), key)
  local line = { key = key, isKnown = packed and true }
  local at
  line.turn, line.ready, line.claimed, line.waiting, line.isPaused, line.restsUntil, line.dueAt, at =
    unpacked('LINE', packed or pack('LINE', gate_of(q).turn + 1, 0, 0, 0, 0, 0, FOREVER))
  line.front = packed and sub(packed, at) or ''
  return line
end

local function rate_of_keys(q)
  local rate = chosen(life.rules(q).rate)
  return rate and rate.perKey and rate
end

-- How many messages of a line can start now. If none, also why and until when.
local function room_in(q, line)
  if line.key == '' then return FOREVER end
  if line.isPaused == 1 then return 0, 'pause', FOREVER end
  local perKey = chosen(life.rules(q).perKey) or {}
  local taken = line.claimed + (perKey.whenFailed == 'wait' and line.waiting or 0)
  if taken >= (chosen(perKey.concurrency) or FOREVER) then return 0, 'perKey', FOREVER end
  return room_for(q, line.key, line.restsUntil, rate_of_keys(q))
end

-- A ready message in its line, which is in the order of these texts.
local function entry_of(m) return pack('>H', m.priority) .. m.arrival .. m.id end

-- Whether a message may come before another one. Compares numbers, because Lua compares texts by the server's language.
local function precedes(entry, other)
  local priority, arrival = unpacked('>Hd', entry)
  local otherPriority, otherArrival = unpacked('>Hd', other)
  return priority < otherPriority or priority == otherPriority and arrival <= otherArrival
end

-- The first message of a line.
local function first_in(q, key)
  local prefix = prefix_of(key)
  local from, to = '[' .. prefix, '(' .. prefix .. '\255\255\255'
  local first = call('ZRANGEBYLEX', key_for(q, 'keyed'), from, to, 'LIMIT', 0, 1)[1]
  if not first then limits.recount_later(q) end
  return first and sub(first, #prefix + 1) or ''
end

-- Decides whether a line is open, and when time changes that. Returns whether the line is still needed.
local function arrange(q, line)
  line.dueAt = FOREVER
  if line.ready > 0 then
    local room, _, till = room_in(q, line)
    if room == 0 then line.front, line.dueAt = '', till
    elseif line.front == '' then line.front = first_in(q, line.key) end
    return true
  end
  line.front = ''
  if line.claimed + line.waiting == 0 and line.isPaused == 0 then
    local rate, unusedAt = rate_of_keys(q), line.restsUntil
    if rate and call('ZLEXCOUNT', key_for(q, 'starts'), range_of(line.key, rate)) > 0 then
      unusedAt = math.max(unusedAt, now + rate.perMs)
    end
    if unusedAt <= now then return false end
    line.dueAt = math.ceil(unusedAt / FORGET_EVERY) * FORGET_EVERY
  end
  return true
end

local function member_of(line, front) return sub(front, 3, 10) .. line.key end

-- Changes a line, and opens or closes it. `change` sets `front` to '' if another message may be the first now.
local function change_line(q, line, change)
  local gate, key, front, turn, dueAt = gate_of(q), line.key, line.front, line.turn, line.dueAt
  local heldBack = front == '' and line.ready or 0
  if change then change(line) end
  local isNeeded = arrange(q, line)
  gate.heldBack = gate.heldBack + (line.front == '' and line.ready or 0) - heldBack
  if front ~= '' and front ~= line.front then call('ZREM', key_for(q, 'open'), member_of(line, front)) end
  if line.front ~= '' and (front ~= line.front or turn ~= line.turn) then
    local score = unpacked('>H', line.front) * LONGEST_TURN + line.turn
    call('ZADD', key_for(q, 'open'), score, member_of(line, line.front))
  end
  if line.dueAt ~= dueAt then
    if line.dueAt == FOREVER then gate.timed = gate.timed - call('ZREM', key_for(q, 'opening'), key)
    else gate.timed = gate.timed + call('ZADD', key_for(q, 'opening'), line.dueAt, key) end
    life.update_next_due(q, line.dueAt)
  end
  if isNeeded then
    local numbers = pack('LINE', line.turn, line.ready, line.claimed, line.waiting, line.isPaused, line.restsUntil,
      line.dueAt)
    call('HSET', key_for(q, 'lines'), key, numbers .. line.front)
  elseif line.isKnown then
    call('HDEL', key_for(q, 'lines'), key)
    if rate_of_keys(q) and key ~= '' then
      call('ZREMRANGEBYLEX', key_for(q, 'starts'), '[' .. prefix_of(key), '(' .. prefix_of(key) .. 'g')
    end
  end
end

-- How a message in this set counts in its line. Messages that wait for their first try do not count.
local function role_in(set, m)
  return set == READY and 'ready' or set == CLAIMS and 'claimed' or set == DELAYED and m.deliveries > 0 and 'waiting'
end

-- Counts a message in its line that has left the set `m.left`, and is now in another one or in none.
function limits.move_in_line(q, m, set)
  local from, to = role_in(m.left, m), role_in(set, m)
  m.left = nil
  if from == to and to ~= 'ready' then return end
  local key = key_of(m)
  local entry = entry_of(m)
  if from == 'ready' then call('ZREM', key_for(q, 'keyed'), prefix_of(key) .. entry) end
  if to == 'ready' then call('ZADD', key_for(q, 'keyed'), 0, prefix_of(key) .. entry) end
  change_line(q, read_line(q, key), function(line)
    if from then line[from] = line[from] - 1 end
    if to then line[to] = line[to] + 1 end
    if line.front ~= '' and (from == 'ready' or to == 'ready') and precedes(entry, line.front) then line.front = '' end
  end)
end

-- Takes the first message of the first open line, as often as messages are wanted. Each line then stands behind all
-- others that wait for the present turn.
function limits.take_in_turn(q, max, fence)
  local taken, gate, rate = {}, gate_of(q), rate_of_keys(q)
  for _ = 1, max do
    local first = call('ZRANGE', key_for(q, 'open'), 0, 0)[1]
    if not first then
      if gate.heldBack ~= call('ZCARD', q[READY]) then limits.recount_later(q) end
      break
    end
    local line = read_line(q, sub(first, 9))
    local key, member = line.key, sub(line.front, 3)
    local m = life.has(q, TIMED) and tonumber(call('ZSCORE', q[EXPIRING], member) or FOREVER) <= now and
      life.message_of(q, member)
    gate.isWrong = gate.isWrong or line.front == ''
    if gate.isWrong then break end
    if m then end_time_to_live(q, m)
    else
      call('ZREM', q[READY], member)
      if life.has(q, TIMED) then call('ZREM', q[EXPIRING], member) end
      call('ZREM', key_for(q, 'keyed'), prefix_of(key) .. line.front)
      if rate and key ~= '' then add_starts(q, key, rate, fence + #taken, 1) end
      change_line(q, line, function()
        line.ready, line.claimed, line.front = line.ready - 1, line.claimed + 1, ''
        gate.turn = math.max(gate.turn, line.turn)
        line.turn = gate.turn + 1
      end)
      taken[#taken + 1] = member
    end
  end
  return taken
end

-- Opens up to `limit` lines whose time has come. Returns how many, and when the next line or the queue opens.
function limits.open_lines(q, limit)
  if call('ZCARD', key_for(q, 'opening')) ~= gate_of(q).timed then limits.recount_later(q) end
  local keys = call('ZRANGEBYSCORE', key_for(q, 'opening'), '-inf', now, 'LIMIT', 0, limit)
  for _, key in ipairs(keys) do change_line(q, read_line(q, key)) end
  local nextAt = tonumber(call('ZRANGE', key_for(q, 'opening'), 0, 0, 'WITHSCORES')[2] or FOREVER)
  local _, _, till = limits.room(q)
  return #keys, math.min(nextAt, till and call('ZCARD', q[READY]) > 0 and till or FOREVER)
end

-- Lets the key of a message rest, or the whole queue if the message has no line of its own.
function limits.let_rest(q, m, restMs)
  local till = math.min(nowRoundedUp + restMs, FOREVER)
  local function rest(gate) gate.restsUntil = math.max(gate.restsUntil, till) end
  if life.has(q, LINED) and key_of(m) ~= '' then return change_line(q, read_line(q, key_of(m)), rest) end
  rest(gate_of(q))
  life.set(q, GATED, true)
end

-- Removes the start of a claim whose message nobody has seen.
function limits.remove_start(q, m, claim)
  call('ZREM', key_for(q, 'starts'), prefix_of(rate_of_keys(q) and key_of(m) or '') .. sub(claim, 1, 14))
end

-- Whether a message keeps its position while it waits for its retry.
function limits.keeps_place(q, m)
  local perKey = chosen(life.rules(q).perKey)
  return perKey and perKey.whenFailed == 'wait' and key_of(m) ~= ''
end
