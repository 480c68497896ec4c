-- Lets a claim step over the key queues of `ClaimRequest.skipKeys`. They stay in `:open`, and so keep their turns.

-- The state of one claim. Its `next_round` replaces that of `turns.lua`, and sets `isBlocking` when only skipped keys are open.
function Skips.of(skipKeys)
  -- A claim only moves key queues back. So the `passed` ones at the front stay there, and the next round begins behind them.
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

-- A claim has left ready messages behind, and its consumer waits. On the list of waiters, those messages would wake it again and
-- again. Any other waiter may have room for them, so all claim once more.
function Skips.wait(queue)
  if queue[WAITING] == NOBODY then queue[WAITING] = SKIPPING
  elseif queue[WAITING] ~= SKIPPING then queue[WAKES_ALL] = true end
end
