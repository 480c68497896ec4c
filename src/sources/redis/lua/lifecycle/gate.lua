-- Applies the queue-wide limits on claims (the "gate"): `maxClaimed`, the rate, and a cooldown. `claiming.lua` asks it
-- how many messages may be claimed. For the per-key limits, see `store/key-index.lua`.
--
-- A hold is a table that says why no message can be claimed. It has the name of the `limit`, and the time `endsAt`.
-- That time is `NEVER` if only a settlement, a resume or a change of the settings can end the hold.
--
-- In this file, `key` means the key of a message, not a Redis key.

-- Loads the gate's state, once for each call: when the queue's cooldown ends, the round-robin turn of the last claim,
-- how many ready messages have a blocked key (`heldBack`), and how many keys are in `:opening`.
function Gate.of(queue)
  if not queue.gate then
    local stored = call('HGET', queue[QUEUE_KEY], 'gate') or pack_struct(GATE_LAYOUT, 0, 0, 0, 0)
    local cooldownEndsAt, turn, heldBack, timedKeyQueues = unpack_struct(GATE_LAYOUT, stored)
    queue.gate = { cooldownEndsAt = cooldownEndsAt, turn = turn, heldBack = heldBack, timedKeyQueues = timedKeyQueues,
      stored = stored }
  end
  return queue.gate
end

-- Whether the queue has a queue-wide limit or a cooldown. If not, its settings need not be read.
local function has_gate(queue) return bit.band(queue[FLAGS], HAS_GATE) ~= 0 end

function Gate.is_needed(settings) return settings.limits.maxClaimed or settings.rate and not settings.rate.perKey end

function Gate.rate_of_queue(queue)
  local rate = has_gate(queue) and QueueStore.settings(queue).rate
  return rate and not rate.perKey and rate
end

-- Returns the prefix of all sorted-set members that belong to a key. It starts with the key's length, so that `a` does
-- not match `ab`.
function Gate.prefix_of(key) return pack_struct('>I4', #key) .. key end

-- Returns how many claims a cooldown and a rate allow now. If that is 0, also returns the hold.
function Gate.timed_room(queue, key, cooldownEndsAt, rate)
  if cooldownEndsAt > now then return 0, { limit = 'retryAfter', endsAt = cooldownEndsAt } end
  if not rate then return NEVER end
  return Starts.room_of(queue, key, rate)
end

-- Returns how many claims the queue-wide limits allow now. If that is 0, also returns the hold.
function Gate.room_of(queue)
  if not has_gate(queue) then return NEVER end
  local maxClaimed = QueueStore.settings(queue).limits.maxClaimed
  local free = maxClaimed and maxClaimed - call('ZCARD', queue[CLAIMED_KEY]) or NEVER
  if free <= 0 then return 0, { limit = 'maxClaimed', endsAt = NEVER } end
  local room, hold = Gate.timed_room(queue, NO_KEY, Gate.of(queue).cooldownEndsAt, Gate.rate_of_queue(queue))
  return math.min(free, room), hold
end

-- Returns why the queue-wide limits allow no claim now, or nil if they allow one.
function Gate.hold_on_queue(queue)
  local _, hold = Gate.room_of(queue)
  return hold
end

-- Returns whether there are ready messages, but limits block all of them, and the number of ready messages. If a
-- queue-wide limit is the cause, also lowers `NEXT_DUE_AT` to the time at which it ends.
function Gate.is_held_back(queue)
  local ready = call('ZCARD', queue[READY_KEY])
  if ready == 0 then return false, ready end
  local hold = Gate.hold_on_queue(queue)
  if hold then QueueStore.update_next_due_at(queue, hold.endsAt) end
  return hold ~= nil or Gate.of(queue).heldBack == ready, ready
end

-- Stores the gate's state at the end of a call. Also corrects `MADE_READY`, so that waiting consumers are woken if they
-- can claim a message, and not while limits block all messages.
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
