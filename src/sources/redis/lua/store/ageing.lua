-- Computes the order of the ready messages in a queue with `ageing`, whenever a message becomes ready. Messages sort by
-- rank, and then by place: the arrival time plus a wait that grows with the priority number.
-- `sources/lifecycle/order.ts` explains both.
--
-- The score in `:ready` is then the place. So `:arrivals` lists the same members by arrival, for `stats` and
-- `dropOldest`.

-- Returns the rank and the place of a ready message. All messages that age have rank 0. The others keep their priority
-- as their rank, which cannot be 0 because it is above the cap.
local function sort_key_of(queue, priority, member)
  queue.ageing = queue.ageing or cjson.decode(call('HGET', queue[QUEUE_KEY], 'ageing'))
  local ageing, arrivedAt = queue.ageing, math.floor((unpack_struct(ARRIVAL_LAYOUT, member)))
  if priority > ageing.cap then return priority, arrivedAt end
  return 0, math.min(arrivedAt + math.floor(priority * ageing.stepMs + 0.5), STRICT_SCORE - 1)
end

-- Builds the sort key of a ready message within its key queue: see `key-index.lua`.
function Ageing.entry_of(queue, priority, member)
  return pack_struct('>Hd', sort_key_of(queue, priority, member)) .. member
end

-- Adds messages to `:ready` and `:arrivals`. `scored` alternates the priority and the member of each message.
function Ageing.add_ready(queue, scored)
  local ready, arrivals = NEW_LIST, NEW_LIST
  for i = 2, #scored, 2 do
    local member = scored[i]
    local rank, place = sort_key_of(queue, scored[i - 1] + 0, member)
    ready[i - 1], ready[i] = format('%d', rank == 0 and place or STRICT_SCORE + rank), member
    arrivals[i - 1], arrivals[i] = '0', member
  end
  call('ZADD', queue[READY_KEY], unpack(ready))
  call('ZADD', queue[ARRIVALS_KEY], unpack(arrivals))
end
