-- Implements `ClaimRequest.skipKeys`, with which a consumer excludes some keys from a claim, for
-- `lifecycle/claiming.lua`. The skipped keys stay in `:open`, the sorted set of keys with a claimable message, so they
-- keep their round-robin position.

-- Creates the state for one claim. Its `next_round` replaces the function in `turns.lua`, and sets `isBlocking` if only
-- skipped keys have claimable messages.
function Skips.of(skipKeys)
  -- `passed` counts the skipped keys at the front of `:open`. A claim only moves key queues backwards, so those keys
  -- stay at the front, and the next round can start after them.
  local skips, isSkipped, passed = {}, {}, 0
  for _, key in ipairs(skipKeys) do isSkipped[key] = true end
  skips.next_round = function(queue, max)
    local scored = call('ZRANGE', KeyIndex.of(queue).open, passed, #skipKeys + max - 1, 'WITHSCORES')
    local keys, score = {}, nil
    for i = 1, #scored, 2 do
      if #keys == max or score and scored[i + 1] ~= score then break end
      local key = sub(scored[i], queue.keyIndex.placeSize + ARRIVAL_SIZE + 1)
      if not isSkipped[key] then keys[#keys + 1], score = key, scored[i + 1]
      elseif not score then passed = passed + 1 end
    end
    skips.isBlocking = not score and passed > 0
    return score and KeyIndex.read(queue, keys)
  end
  return skips
end

-- Called when a consumer has skipped ready messages and now waits. It does not join the list of waiters, because those
-- messages would wake it again and again. If other consumers wait too, they may accept the messages, so all are woken.
function Skips.wait(queue)
  if queue[WAITING] == NOBODY then queue[WAITING] = SKIPPING
  elseif queue[WAITING] ~= SKIPPING then queue[WAKES_ALL] = true end
end
