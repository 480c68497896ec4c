-- In a queue with `ageing`, lets a key with a new urgent message join the current round-robin round instead of waiting
-- for the next. `Gate.save` applies this rule at the end of a script call. `sources/lifecycle/urgent-keys.ts` explains
-- the rule.

-- Records that a message has become ready in a key queue, so that `admit_urgent_keys` considers it at the end of the
-- call.
function UrgentKeys.note(queue, key, entry)
  local gate = Gate.of(queue)
  gate.newlyReady = gate.newlyReady or {}
  gate.newlyReady[entry] = key
end

local function join_round(queue, key, entry)
  local keyQueue, turn = KeyIndex.read(queue, { key })[1], queue.gate.turn
  local hasHadTurn = keyQueue.cooldownEndsAt ~= 0 or keyQueue.claimed + keyQueue.waiting > 0
  if hasHadTurn or keyQueue.turn <= turn or keyQueue.front ~= entry then return end
  KeyIndex.change(queue, { keyQueue }, function() keyQueue.turn = turn end)
  return true
end

-- Moves the round's first key that sorts after `place` ahead of the keys that have joined, so that it cannot starve.
-- Finding it needs a temporary probe member, because Redis cannot search by member within one score.
local function advance_first_behind(queue, place)
  local index, turn, probe = queue.keyIndex, queue.gate.turn, pack_struct('>d', place) .. '\255'
  call('ZADD', index.open, turn, probe)
  local rank = call('ZRANK', index.open, probe)
  call('ZREM', index.open, probe)
  local key = sub(call('ZRANGE', index.open, rank, rank)[1], PLACE_SIZE + ARRIVAL_SIZE + 1)
  KeyIndex.change(queue, KeyIndex.read(queue, { key }), function(keyQueue) keyQueue.turn = turn - 1 end)
end

function UrgentKeys.admit_urgent_keys(queue)
  local gate, index = queue.gate, KeyIndex.of(queue)
  -- Messages that age have rank 0, so their score in `:open` equals the turn.
  local last = index.placeSize > 0 and call('ZRANGE', index.open, gate.turn, gate.turn, 'BYSCORE', 'REV', 'LIMIT', '0', '1')[1]
  if not last then return end
  local lastPlace, arrivedAt = unpack_struct('>d', last), math.max(now, math.floor(queue[LAST_ARRIVAL]))
  local joinedPlace
  for entry, key in pairs(gate.newlyReady) do
    local rank, place, arrival = unpack_struct('>Hdd', entry)
    local placeNow = arrivedAt + place - math.floor(arrival)
    if rank == 0 and placeNow < lastPlace and join_round(queue, key, entry) then
      joinedPlace = math.max(joinedPlace or placeNow, placeNow)
    end
  end
  if joinedPlace then advance_first_behind(queue, joinedPlace) end
end

-- Whether this open key must wait for the next round-robin round, while other keys are still served in the current one.
function UrgentKeys.waits_for_next_round(queue, key)
  local keyQueue = KeyIndex.read(queue, { key })[1]
  if keyQueue.front == '' or keyQueue.turn <= Gate.of(queue).turn then return false end
  local firstScore = tonumber(call('ZRANGE', queue.keyIndex.open, '0', '0', 'WITHSCORES')[2] or NEVER)
  local firstTurn = firstScore - unpack_struct('>H', keyQueue.front) * MAX_TURN
  return firstTurn >= 0 and firstTurn < keyQueue.turn
end
