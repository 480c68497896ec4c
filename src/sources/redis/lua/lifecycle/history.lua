-- Implements the `history` setting: keeps a copy of each finished message, and lists and trims those copies.
-- `sources/lifecycle/history.ts` explains the rules.
--
-- The history is a single hash, so that Redis expires or evicts it as a whole. Its messages have sequence numbers. The
-- values are MessagePack or plain numbers:
--
--   range      the first number, the last number, and the end time of the newest message
--   counted    with `maxBytes`: the first and last number of the messages whose size has been counted, and their total size.
--              See `sources/lifecycle/measured-history.ts`
--   <number>   a message, as `keep_finished` packs it. It links to the previous messages with the same id and the same key
--   i<id>      the number of the newest message with this id
--   k<key>     the number of the newest message with this key. Messages without a key use the key ''

-- Formats a sequence number as a hash field. A Lua number would be formatted by Redis as a float, which is slow.
local function field_of(number) return format('%d', number) end

-- Reads the range and the total size of the counted messages. Starts again from zero if an earlier release has deleted
-- one of them.
local function read_counted(history)
  local stored = call('HGET', history.key, 'counted')
  local first, last, bytes = 0, 0, 0
  if stored then first, last, bytes = cmsgpack.unpack(stored) end
  if first < history.first then first, last, bytes = history.last + 1, history.last, 0 end
  return { first = first, last = last, bytes = bytes }
end

-- Loads the limits and the range of a queue's history, once for each call. `History.save` stores the range at the end
-- of the call.
local function history_of(queue)
  if queue.history then return queue.history end
  local history = cjson.decode(queue[HISTORY])
  -- Avoid `QueueStore.key_for`, because a fast ack would have to load that large module only for this.
  history.key, history.first, history.last = sub(queue[QUEUE_KEY], 1, -6) .. 'history', 1, 0
  local range = call('HGET', history.key, 'range')
  if range then history.first, history.last, history.lastEndedAt = cmsgpack.unpack(range) end
  history.counted = tonumber(history.maxBytes) and read_counted(history)
  queue.history = history
  return history
end

function History.save(queue)
  local history = queue.history
  if not history.isChanged or history.last == 0 then return end
  call('HSET', history.key, 'range', cmsgpack.pack(history.first, history.last, history.lastEndedAt))
  local counted = history.counted
  if counted then call('HSET', history.key, 'counted', cmsgpack.pack(counted.first, counted.last, counted.bytes)) end
  call('PEXPIREAT', history.key, math.min(history.lastEndedAt + history.keepMs + HISTORY_EXPIRY_MARGIN_MS, MAX_EXPIRY_MS))
end

local function is_kept(history, number, endedAt)
  return number > history.last - history.maxMessages and endedAt > now - history.keepMs
end

-- Deletes the oldest message if it is past `keepMs` or `maxMessages`, or if `isForced` is set. Returns its size, or nil
-- if it deleted nothing.
local function delete_oldest(history, isForced)
  local field = field_of(history.first)
  local entry = call('HGET', history.key, field)
  if not entry then return nil end
  local endedAt, id, key = cmsgpack.unpack(entry)
  if not isForced and is_kept(history, history.first, endedAt) then return nil end
  local counted = history.counted
  if counted and counted.first == history.first then
    local isCounted = counted.first <= counted.last
    counted.first, counted.bytes = counted.first + 1, isCounted and counted.bytes - #entry - ENTRY_BYTES or 0
    counted.last = math.max(counted.last, history.first)
  end
  local newest = call('HMGET', history.key, 'i' .. id, 'k' .. key)
  call('HDEL', history.key, field, newest[1] == field and 'i' .. id or '', newest[2] == field and 'k' .. key or '')
  history.first, history.isChanged = history.first + 1, true
  return #entry
end

-- Adds the size of the message `number`, which must be adjacent to the counted range, to the total. Returns that size.
-- It reads the whole entry, because the ACL may not allow `HSTRLEN`.
local function count(history, number, size)
  local counted = history.counted
  size = size or #(call('HGET', history.key, field_of(number)) or '')
  counted.first, counted.last = math.min(counted.first, number), math.max(counted.last, number)
  counted.bytes, history.isChanged = counted.bytes + size + ENTRY_BYTES, true
  return size
end

-- Does one step towards `maxBytes`: counts the size of one message, or deletes the oldest. Returns that message's size,
-- or nil if nothing is left to do. Never deletes the newest message.
local function trim_one(history)
  local counted = history.counted
  if not counted then return nil end
  if counted.last < history.last then return count(history, counted.last + 1) end
  if counted.bytes > history.maxBytes then return history.first < history.last and delete_oldest(history, true) or nil end
  return counted.first > history.first and count(history, counted.first - 1) or nil
end

-- Adds a finished message to the history. `record` is false if the server has evicted the message. `detail` is its
-- result or failure reason.
function History.keep_finished(queue, id, record, kind, claim, detail)
  if not record or string.byte(record) ~= LIVE or bit.band(queue[FLAGS], IS_EPHEMERAL) ~= 0 then return end
  local history, key = history_of(queue), KeyIndex.key_in(record)
  local field, previous = field_of(history.last + 1), call('HMGET', history.key, 'i' .. id, 'k' .. key)
  local entry = cmsgpack.pack(now, id, key, previous[1], previous[2], kind, claim and ClaimName.claimed_at(claim),
    claim and ClaimName.consumer_of(claim), detail, record)
  call('HSET', history.key, field, entry, 'i' .. id, field, 'k' .. key, field)
  history.last, history.lastEndedAt, history.isChanged = history.last + 1, now, true
  if history.last - history.first >= history.maxMessages then delete_oldest(history) end
  if not history.counted then return end
  if history.counted.last == history.last - 1 then count(history, history.last, #entry) end
  -- If one step was not enough, let `Upkeep.tidy` do the rest at the end of the call.
  if trim_one(history) and trim_one(history) then queue[TIDY_AT] = now end
end

-- Deletes the messages that are past the history's limits, up to `MAX_PER_OPERATION` messages or `MAX_PAGE_BYTES` at a
-- time.
function History.trim_history(queue)
  local history, bytes = queue[HISTORY] and history_of(queue), 0
  if not history or history.last == 0 then return {} end
  if not is_kept(history, history.last, history.lastEndedAt) then
    call('UNLINK', history.key)
    queue.history = nil
    return {}
  end
  for _ = 1, MAX_PER_OPERATION do
    local size = delete_oldest(history) or trim_one(history)
    if not size then return {} end
    bytes = bytes + size
    if bytes > MAX_PAGE_BYTES then break end
  end
  return { hasMore = true }
end

-- Deletes a queue's history. Ignores errors, because the ACL of a user who keeps no history may deny this key.
function History.delete(prefix) redis.pcall('UNLINK', prefix .. ':history') end

-- Applies a changed `history` setting, given as a JSON string.
function History.change_limits(queue, text)
  History.trim_history(queue)
  if queue.history then History.save(queue) end
  queue[HISTORY], queue.history = text ~= 'null' and text, nil
  if queue[HISTORY] then history_of(queue).isChanged = true else History.delete(QueueStore.prefix_of(queue)) end
end

-- Decodes a history entry. Returns the listing's item, and the number of the next entry to read. Returns nil if the
-- entry does not match `filter`.
local function item_of(entry, number, filter)
  local endedAt, id, key, previousOfId, previousOfKey, kind, claimedAt, consumer, detail, record = cmsgpack.unpack(entry)
  if (filter.id or id) ~= id or (filter.key or key) ~= key then return nil end
  local message = Message.decode(id, record)
  if kind == DEAD_ELSEWHERE then Upkeep.add_error(message, detail) end
  local item = {
    id = id,
    number = number,
    state = Message.end_state_of({ kind = kind }),
    record = record,
    attempts = claimedAt and message.attempt or message.attempt - 1,
    errors = message.more.errors or {},
    claimedAt = claimedAt,
    consumer = consumer,
    endedAt = endedAt,
    result = kind == DONE and detail,
    log = Message.log_of(message),
  }
  if filter.id then return item, tonumber(previousOfId) end
  if filter.key then return item, tonumber(previousOfKey) end
  return item, number - 1
end

-- Lists finished messages, newest first. `args` has a `limit`, and optionally the first number (`from`) and either `id`
-- or `key`.
function History.list_finished(queue, args)
  if not queue[HISTORY] then return { items = {}, total = 0 } end
  History.trim_history(queue)
  local history, items, bytes = history_of(queue), {}, 0
  local index, total = args.id and 'i' .. args.id or args.key and 'k' .. args.key, history.last - history.first + 1
  local number = args.from or not index and history.last or tonumber(call('HGET', history.key, index))
  while number do
    local entry = call('HGET', history.key, field_of(number))
    if not entry then break end
    local item, following = item_of(entry, number, args)
    if not item or not is_kept(history, number, item.endedAt) then break end
    bytes = bytes + #entry
    if #items > 0 and (#items >= args.limit or bytes > MAX_PAGE_BYTES) then return { items = items, total = total, next = number } end
    items[#items + 1], number = item, following
  end
  return { items = items, total = total }
end
