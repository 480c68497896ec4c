-- Holds ready messages back: at `maxClaimed`, at a rate, and during a rest. The rules are those of
-- `src/sources/lifecycle/gate.ts`. The keys of the queue have lines of their own, see `lines.lua`.
--
-- Except in `key_for`, a `key` is that of a message here, not one of Redis.

local gates = {}

-- A setting, or false if it is `null`.
local function chosen(setting) return setting ~= cjson.null and setting end

-- The gate of the queue: the end of its rest, the last turn in which a key had a message claimed, how many ready
-- messages stand in closed lines, and how many lines wait for a time.
local function gate_of(q)
  if not gates[q] then
    local stored = call('HGET', q[QUEUE], 'gate') or pack('GATE', 0, 0, 0, 0)
    local restsUntil, turn, heldBack, timed = unpacked('GATE', stored)
    gates[q] = { restsUntil = restsUntil, turn = turn, heldBack = heldBack, timed = timed, stored = stored }
  end
  return gates[q]
end

-- Stands before everything that belongs to a key of messages. The length keeps `a` apart from `ab`.
local function prefix_of(key) return pack('>I4', #key) .. key end

-- A start is the first part of its claim's name, which is the instant in microseconds.
local function start_at(fence) return string.format('%014x', fence) end

-- The range of the starts that count for a rate. The key of the queue itself is ''.
local function range_of(key, rate)
  local prefix = '(' .. prefix_of(key)
  return prefix .. start_at(math.max(0, math.floor((now - rate.perMs) * 1000))), prefix .. 'g'
end

-- How many messages a rest and a rate let start now. If none, also the name of the limit, and until when it holds.
local function room_for(q, key, restsUntil, rate)
  if restsUntil > now then return 0, 'retryAfter', restsUntil end
  if not rate then return FOREVER end
  local from, to = range_of(key, rate)
  local count = call('ZLEXCOUNT', key_for(q, 'starts'), from, to)
  if count < rate.limit then return rate.limit - count end
  local start = call('ZRANGEBYLEX', key_for(q, 'starts'), from, to, 'LIMIT', count - rate.limit, 1)[1]
  return 0, 'rate', math.ceil(tonumber(sub(start, -14), 16) / 1000 + rate.perMs)
end

local function rate_of_queue(q)
  local rate = chosen(life.rules(q).rate)
  return rate and not rate.perKey and rate
end

local function has_gate(rules)
  local rate = chosen(rules.rate)
  return chosen(rules.limits.maxClaimed) or rate and not rate.perKey
end

-- How many messages of the queue can start now. If none, also why and until when.
function limits.room(q)
  local most = chosen(life.rules(q).limits.maxClaimed)
  local free = most and most - call('ZCARD', q[CLAIMS]) or FOREVER
  if free <= 0 then return 0, 'maxClaimed', FOREVER end
  local room, limit, till = room_for(q, '', gate_of(q).restsUntil, rate_of_queue(q))
  return math.min(free, room), limit, till
end

-- Adds claims to the starts of a key, and deletes the starts that do not count any more.
local function add_starts(q, key, rate, fence, count)
  local set, prefix, starts = key_for(q, 'starts'), prefix_of(key), {}
  for i = 1, count do starts[2 * i - 1], starts[2 * i] = 0, prefix .. start_at(fence + i - 1) end
  call('ZREMRANGEBYLEX', set, '[' .. prefix, '[' .. sub(range_of(key, rate), 2))
  call('ZADD', set, unpack(starts))
end

-- Adds claims to the starts of the queue.
function limits.start(q, fence, count)
  local rate = count > 0 and rate_of_queue(q)
  if rate then add_starts(q, '', rate, fence, count) end
end

-- Whether messages are ready, and whether limits hold all of them back. If a limit of the queue does, the queue is due at
-- its end.
local function check_ready(q)
  local ready = call('ZCARD', q[READY])
  if ready == 0 then return false, false end
  local room, _, till = limits.room(q)
  if room == 0 then life.update_next_due(q, till) end
  return true, room == 0 or gate_of(q).heldBack == ready
end

function limits.are_holding_all(q)
  local _, isHeldBack = check_ready(q)
  return isHeldBack
end

-- Called when the server has evicted messages or lines. The end of the call counts all anew.
function limits.recount_later(q) gate_of(q).isWrong = true end

-- Stores the gate at the end of a call. Also corrects the hint: consumers that found nothing get one when they can claim
-- a message, and none while limits hold all messages back.
function limits.close_gate(q)
  local gate = gate_of(q)
  if gate.isWrong then limits.count_lines(q) end
  local isReady, isHeldBack = check_ready(q)
  if isHeldBack then q[WAKE] = q[WAKE] == 'all' and 'all'
  elseif isReady and q[SEEN_EMPTY] ~= 0 and not life.has(q, PAUSED) then q[WAKE] = q[WAKE] or true end
  if gate.restsUntil <= now then gate.restsUntil = 0 end
  life.set(q, GATED, gate.restsUntil > 0 or has_gate(life.rules(q)))
  local packed = pack('GATE', gate.restsUntil, gate.turn, gate.heldBack, gate.timed)
  if packed == gate.stored then return end
  if q[RARE] < GATED then call('HDEL', q[QUEUE], 'gate') else call('HSET', q[QUEUE], 'gate', packed) end
end
