-- Remembers to which queue each dead letter has moved, because the packed record of an outcome has no room for a name.
--
-- `:moves` is a sorted set. A member has the id and the name, and its score is the end of the message. Only people need
-- the set, so an access list that forbids the key does not stop a move.
--
-- A message that was acked after its cancel has `false` in place of a name.

local function key_of(queue) return QueueStore.key_for(queue, MOVES_SUFFIX) end

-- Notes a move, and forgets the moves whose outcomes the queue cannot have any more.
function Moves.add(queue, id, movedTo)
  local key, retention = key_of(queue), QueueStore.settings(queue).retention
  if type(redis.pcall('ZADD', key, now, cjson.encode({ id, movedTo }))) == 'table' then return end
  call('ZREMRANGEBYSCORE', key, '-inf', now - retention.outcomesMs)
  local surplus = call('ZCARD', key) - retention.maxOutcomes
  -- The moves of one millisecond have no order, so they leave together.
  local keptFrom = surplus > 0 and (call('ZRANGE', key, surplus, surplus, 'WITHSCORES')[2] or '+inf')
  if keptFrom then call('ZREMRANGEBYSCORE', key, '-inf', '(' .. keptFrom) end
  call('PEXPIRE', key, math.ceil(math.min(retention.outcomesMs, MAX_EXPIRY_MS)))
end

-- The queue that has got the dead letter of an outcome, or nil.
function Moves.find(queue, outcome)
  for _, member in ipairs(redis.pcall('ZRANGEBYSCORE', key_of(queue), outcome.endedAt, outcome.endedAt)) do
    local id, movedTo = unpack(cjson.decode(member))
    if id == outcome.id then return movedTo end
  end
end

-- Whether a message that is done had been cancelled.
function Moves.was_cancelled(queue, outcome)
  return tonumber(redis.pcall('ZSCORE', key_of(queue), cjson.encode({ outcome.id, false })) or 0) == outcome.endedAt
end

function Moves.forget_cancel(queue, id) redis.pcall('ZREM', key_of(queue), cjson.encode({ id, false })) end
