-- Checks that this script can read a queue's stored format, and applies the additions: small one-time migrations that
-- do not change the format's version. `docs/formats.md` says what an addition may do.

-- Invalidates the indexes `:failed` and `:deferred`, which releases before 0.18.0 do not maintain. The next listing
-- rebuilds them. `:failed` is invalidated only if such a release has used the queue, which shows in a session field
-- without the second dot.
local function void_old_indexes(queue)
  if call('HGET', queue[QUEUE_KEY], 'hasDeferred') then KeyListing.forget_index(queue) end
  local cursor, fields = '0', nil
  repeat
    cursor, fields = unpack(call('HSCAN', queue[QUEUE_KEY], cursor, 'MATCH', 'a:?[^.]*', 'COUNT', MAX_PER_OPERATION))
    if fields[1] then return call('HDEL', queue[QUEUE_KEY], 'failedIndexedAt') end
  until cursor == '0'
end

-- The additions, each a function of the queue. Only append to this list, because a queue stores how many of them have
-- been applied.
local ADDITIONS = { void_old_indexes }

-- Whether the queue is still stored in format 1, which used other Redis keys. Its hash `:q` has `format` 1 until an
-- upgrade begins. The client passes that key last in `KEYS`, until it has opened the queue.
function Format.has_old_format(queue)
  local key = QueueStore.key_for(queue, 'q')
  return KEYS[#KEYS] == key and call('HGET', key, 'format') == '1'
end

-- Returns a refusal if this script cannot use the queue's format. Version 0 means that the queue has no settings yet.
-- During an upgrade, the version is 1.
function Format.check(queue)
  local version = queue[VERSION] == 0 and Format.has_old_format(queue) and 1 or queue[VERSION]
  if version == FORMAT or version == KEY_AGEING_FORMAT or version == 0 then return nil end
  return { kind = 'format', version = version, key = queue[QUEUE_KEY] }
end

-- Sets the queue's version to the oldest format that supports its settings.
function Format.update(queue)
  queue[VERSION] = QueueStore.has(queue, HAS_AGEING) and QueueStore.has(queue, HAS_KEY_QUEUES) and KEY_AGEING_FORMAT or FORMAT
end

function Format.apply_additions(queue)
  for number = tonumber(call('HGET', queue[QUEUE_KEY], 'additions') or 0) + 1, #ADDITIONS do
    ADDITIONS[number](queue)
    call('HSET', queue[QUEUE_KEY], 'additions', number)
  end
end
