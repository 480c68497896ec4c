-- Checks the format of a queue, and applies the additions to it. `docs/formats.md` says what an addition may do.

-- A release before 0.18.0 has kept neither `:failed` nor `:deferred`, and the fields of its sessions lack the second dot.
-- The next listing builds these indexes again.
local function void_old_indexes(queue)
  if call('HGET', queue[QUEUE_KEY], 'hasDeferred') then KeyListing.forget_index(queue) end
  local cursor, fields = '0', nil
  repeat
    cursor, fields = unpack(call('HSCAN', queue[QUEUE_KEY], cursor, 'MATCH', 'a:?[^.]*', 'COUNT', MAX_PER_OPERATION))
    if fields[1] then return call('HDEL', queue[QUEUE_KEY], 'failedIndexedAt') end
  until cursor == '0'
end

-- Each addition is a function of the queue. Append only: a queue stores how many of them it has.
local ADDITIONS = { void_old_indexes }

-- Format 1 had other keys. Its hash `:q` says 1 until an upgrade begins. A client passes that key last, until it has opened
-- the queue.
function Format.has_old_format(queue)
  local key = QueueStore.key_for(queue, 'q')
  return KEYS[#KEYS] == key and call('HGET', key, 'format') == '1'
end

-- The refusal if this script cannot use the queue. A queue of version 0 has no settings yet. During an upgrade it has
-- version 1.
function Format.check(queue)
  local version = queue[VERSION] == 0 and Format.has_old_format(queue) and 1 or queue[VERSION]
  if version == FORMAT or version == KEY_AGEING_FORMAT or version == 0 then return nil end
  return { kind = 'format', version = version, key = queue[QUEUE_KEY] }
end

-- Gives a queue the oldest format that can hold its settings.
function Format.update(queue)
  queue[VERSION] = QueueStore.has(queue, HAS_AGEING) and QueueStore.has(queue, HAS_KEY_QUEUES) and KEY_AGEING_FORMAT or FORMAT
end

function Format.apply_additions(queue)
  for number = tonumber(call('HGET', queue[QUEUE_KEY], 'additions') or 0) + 1, #ADDITIONS do
    ADDITIONS[number](queue)
    call('HSET', queue[QUEUE_KEY], 'additions', number)
  end
end
