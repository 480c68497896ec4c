-- Deletes the dead letters that are past `retention.deadMs` or `retention.maxDead`. It runs during upkeep, and after a
-- call has created dead letters. `sources/lifecycle/dead-retention.ts` explains the rules.

-- Deletes the oldest `count` dead letters without reading them. That is safe because a dead letter has no notes and is
-- in no key queue.
local function delete_oldest(queue, count)
  for from = 1, count, MAX_PER_OPERATION do
    local lastRank = math.min(count - from, MAX_PER_OPERATION - 1)
    call('HDEL', queue[MESSAGES_KEY], unpack(call('ZRANGE', queue[DEAD_KEY], 0, lastRank)))
    call('ZREMRANGEBYRANK', queue[DEAD_KEY], 0, lastRank)
  end
  if count == 0 then return end
  call('HINCRBY', queue[QUEUE_KEY], 'purged', count)
  call('HINCRBY', queue[QUEUE_KEY], 'trimmed', count)
end

-- Deletes up to `limit` dead letters that are older than `deadMs`. Returns when the next one expires.
local function delete_aged(queue, deadMs, limit)
  local bytes = 0
  for deleted = 0, limit do
    local id = call('ZRANGE', queue[DEAD_KEY], 0, 0)[1]
    if not id then return NEVER end
    local letter = QueueStore.message_of(queue, DEAD_KEY, id)
    if letter then
      local dueAt = math.min((letter.more.at or 0) + deadMs, NEVER)
      if dueAt > now or deleted == limit or bytes > MAX_PAGE_BYTES then return dueAt end
      delete_oldest(queue, 1)
      bytes = bytes + letter.size
    end
  end
  return now
end

-- Deletes up to `limit` dead letters that are past their retention. Returns when the next one is due for deletion.
function DeadRetention.trim(queue, limit)
  local retention = QueueStore.settings(queue).retention
  local surplus = retention.maxDead and math.max(0, call('ZCARD', queue[DEAD_KEY]) - retention.maxDead) or 0
  delete_oldest(queue, math.min(surplus, limit))
  if surplus > limit then return now end
  return retention.deadMs and delete_aged(queue, retention.deadMs, limit - surplus) or NEVER
end

-- Trims the dead letters. The limit grows by the number that this call has created, so that a flood of them cannot
-- outrun the trimming.
function DeadRetention.trim_dead_letters(queue)
  local dueAt = DeadRetention.trim(queue, MAX_PER_OPERATION + (queue.deaths or 0))
  queue.deaths = nil
  QueueStore.update_next_due_at(queue, dueAt)
  return { hasMore = dueAt <= now }
end
