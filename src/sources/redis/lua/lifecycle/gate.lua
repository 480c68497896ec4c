-- Holds ready messages back: at `maxClaimed`, at a rate, and during a cooldown. The keys of messages have gates of their
-- own, see `store/key-index.lua`.
--
-- A hold says why no message can start: it has the `limit`, and the instant `endsAt`. That is `NEVER` if only a settlement,
-- a resume or another setting can end it.
--
-- A `key` is that of a message here, not one of Redis.

-- The gate of the queue: the end of its cooldown, the last turn in which a key had a message claimed, how many ready
-- messages stand in closed key queues, and how many key queues wait for an instant.
function Gate.of(queue)
  if not queue.gate then
    local stored = call('HGET', queue[QUEUE_KEY], 'gate') or pack_struct(GATE_LAYOUT, 0, 0, 0, 0)
    local cooldownEndsAt, turn, heldBack, timedKeyQueues = unpack_struct(GATE_LAYOUT, stored)
    queue.gate = { cooldownEndsAt = cooldownEndsAt, turn = turn, heldBack = heldBack, timedKeyQueues = timedKeyQueues,
      stored = stored }
  end
  return queue.gate
end

-- A queue without this flag has no limit of its own, and need not read its settings.
local function has_gate(queue) return bit.band(queue[FLAGS], HAS_GATE) ~= 0 end

function Gate.is_needed(settings) return settings.limits.maxClaimed or settings.rate and not settings.rate.perKey end

function Gate.rate_of_queue(queue)
  local rate = has_gate(queue) and QueueStore.settings(queue).rate
  return rate and not rate.perKey and rate
end

-- Stands before each member that belongs to a key. The length keeps `a` apart from `ab`.
function Gate.prefix_of(key) return pack_struct('>I4', #key) .. key end

-- How many messages a cooldown and a rate let start now. If none, also the hold.
function Gate.timed_room(queue, key, cooldownEndsAt, rate)
  if cooldownEndsAt > now then return 0, { limit = 'retryAfter', endsAt = cooldownEndsAt } end
  if not rate then return NEVER end
  return Starts.room_of(queue, key, rate)
end

-- How many messages the gate of the queue lets start now. If none, also the hold.
function Gate.room_of(queue)
  if not has_gate(queue) then return NEVER end
  local maxClaimed = QueueStore.settings(queue).limits.maxClaimed
  local free = maxClaimed and maxClaimed - call('ZCARD', queue[CLAIMED_KEY]) or NEVER
  if free <= 0 then return 0, { limit = 'maxClaimed', endsAt = NEVER } end
  local room, hold = Gate.timed_room(queue, NO_KEY, Gate.of(queue).cooldownEndsAt, Gate.rate_of_queue(queue))
  return math.min(free, room), hold
end

-- Why the gate of the queue is closed. nil if it is open.
function Gate.hold_on_queue(queue)
  local _, hold = Gate.room_of(queue)
  return hold
end

-- Whether messages are ready, but no consumer can claim any of them. Also returns how many are ready. If the gate of the
-- queue holds them back, makes the queue due at the end of that hold.
function Gate.is_held_back(queue)
  local ready = call('ZCARD', queue[READY_KEY])
  if ready == 0 then return false, ready end
  local hold = Gate.hold_on_queue(queue)
  if hold then QueueStore.update_next_due_at(queue, hold.endsAt) end
  return hold ~= nil or Gate.of(queue).heldBack == ready, ready
end

-- Stores the gate at the end of a call. Also corrects the hint: consumers that found nothing get one when they can claim
-- a message, and none while limits hold all messages back.
function Gate.save(queue)
  local gate = Gate.of(queue)
  if gate.newlyReady then UrgentKeys.admit_urgent_keys(queue) end
  if gate.needsRecount then KeyQueues.recount(queue) end
  local isHeldBack, ready = Gate.is_held_back(queue)
  if isHeldBack then queue[MADE_READY] = false
  elseif ready > 0 and bit.band(queue[FLAGS], IS_PAUSED) == 0 then queue[MADE_READY] = true end
  if gate.cooldownEndsAt <= now then gate.cooldownEndsAt = 0 end
  if has_gate(queue) then QueueStore.set_flag(queue, HAS_GATE, gate.cooldownEndsAt > 0 or Gate.is_needed(QueueStore.settings(queue))) end
  local packed = pack_struct(GATE_LAYOUT, gate.cooldownEndsAt, gate.turn, gate.heldBack, gate.timedKeyQueues)
  if packed == gate.stored then return end
  if bit.band(queue[FLAGS], CLAIM_LIMITS) ~= 0 then call('HSET', queue[QUEUE_KEY], 'gate', packed)
  else call('HDEL', queue[QUEUE_KEY], 'gate') end
end
