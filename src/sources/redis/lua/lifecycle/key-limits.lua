-- Stores the concurrency and rate limits that are set for individual keys. `KeyIndex.hold_on` enforces them.
--
--   :limits    a hash with the limits of each key, as JSON
--   :limited   a sorted set of the same keys, for listing them in order
--
-- Both are valid only while `:queue` has the field `hasKeyLimits`, so a queue without key limits never reads them.

local function json_of(queue, key)
  local hash = KeyIndex.of(queue).limits
  return hash and call('HGET', hash, key) or false
end

-- Returns the concurrency and the rate that apply to a key, and whether the concurrency is the key's own. Caches each
-- key's limits for the call.
function KeyLimits.of(queue, key)
  local index = queue.keyIndex
  if index.concurrency == NEVER and not index.rate then return NEVER end
  local own = index.knownLimits[key] or cjson.decode(json_of(queue, key) or '{}')
  index.knownLimits[key] = own
  local concurrency = index.concurrency ~= NEVER and own.concurrency
  local rate = index.rate and own.rate and { limit = own.rate.limit, perMs = index.rate.perMs }
  return concurrency or index.concurrency, rate or index.rate, concurrency and true
end

-- Returns `Claim.keyConcurrency` for each claimed record: the key's own concurrency limit, or false.
function KeyLimits.of_claims(queue, records)
  local numbers = {}
  for i, record in ipairs(records) do
    local concurrency, _, isOwn = KeyLimits.of(queue, record and string.byte(record) == LIVE and KeyIndex.key_in(record) or NO_KEY)
    numbers[i] = isOwn and concurrency or false
  end
  return numbers
end

function KeyLimits.set_key_limits(queue, args)
  local hash, sorted = QueueStore.key_for(queue, 'limits'), QueueStore.key_for(queue, 'limited')
  local refusal = Access.check_key(hash) or Access.check_key(sorted) or Access.check_types(QueueStore.prefix_of(queue), KEY_LIMIT_SUFFIXES)
  if refusal then return nil, refusal end
  Transient.end_idle(queue)
  -- When the first limit is set, delete any stale data: an earlier release leaves both Redis keys behind when it
  -- removes the queue.
  if call('HSET', queue[QUEUE_KEY], 'hasKeyLimits', 1) == 1 then call('UNLINK', hash, sorted) end
  if args.json then
    call('HSET', hash, args.key, args.json)
    call('ZADD', sorted, 0, args.key)
  else
    call('HDEL', hash, args.key)
    call('ZREM', sorted, args.key)
    if call('EXISTS', hash) == 0 then call('HDEL', queue[QUEUE_KEY], 'hasKeyLimits') end
  end
  queue.keyIndex = nil
  local keyQueue = QueueStore.has(queue, HAS_KEY_QUEUES) and KeyIndex.read(queue, { args.key })[1]
  if not keyQueue or keyQueue.ready == 0 then return end
  if keyQueue.front == '' then queue[WAKES_ALL] = true end
  KeyIndex.change(queue, { keyQueue })
end

function KeyLimits.read_key_limits(queue, args) return { json = json_of(queue, args.key) } end

function KeyLimits.list_key_limits(queue, args)
  if not KeyIndex.of(queue).limits then return { items = {} } end
  local limit, items = math.min(args.limit, MAX_PER_OPERATION), {}
  local keys = call('ZRANGEBYLEX', QueueStore.key_for(queue, 'limited'), '(' .. args.after, '+', 'LIMIT', 0, limit + 1)
  for i = 1, math.min(#keys, limit) do
    local json = json_of(queue, keys[i])
    if json then items[#items + 1] = { key = keys[i], json = json } end
  end
  return { items = items, last = #keys > limit and keys[limit] }
end
