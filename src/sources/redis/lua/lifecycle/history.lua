-- Keeps a copy of each finished message. `lifecycle/history.ts` explains the rules.
--
-- The history is one hash, so that Redis deletes or evicts it as a whole. Its values are MessagePack, or plain numbers:
--
--   range      the first number, the last number, and the end of the newest message
--   <number>   a message, as `keep_finished` packs it. It has the numbers of the previous messages of its id and of its key
--   i<id>      the number of the newest message with this id
--   k<key>     the same for a key. The messages without a key have the key ''

-- Numbers go to commands as text, because Redis would print them as fractions, which is slow.
local function field_of(number) return format('%d', number) end

-- The limits and the range of a queue's history. A call reads them once, and `History.save` stores the range at its end.
local function history_of(queue)
  if queue.history then return queue.history end
  local history = cjson.decode(queue[HISTORY])
  -- Not by `QueueStore.key_for`, because a plain ack would load that large module only for this.
  history.key, history.first, history.last = sub(queue[QUEUE_KEY], 1, -6) .. 'history', 1, 0
  local range = call('HGET', history.key, 'range')
  if range then history.first, history.last, history.lastEndedAt = cmsgpack.unpack(range) end
  queue.history = history
  return history
end

function History.save(queue)
  local history = queue.history
  if not history.isChanged or history.last == 0 then return end
  call('HSET', history.key, 'range', cmsgpack.pack(history.first, history.last, history.lastEndedAt))
  call('PEXPIREAT', history.key, field_of(math.min(history.lastEndedAt + history.keepMs + HISTORY_EXPIRY_MARGIN_MS, MAX_EXPIRY_MS)))
end

local function is_kept(history, number, endedAt)
  return number > history.last - history.maxMessages and endedAt > now - history.keepMs
end

-- Deletes the oldest message if it is past the setting. Returns its size, or nil.
local function delete_oldest(history)
  local field = field_of(history.first)
  local entry = call('HGET', history.key, field)
  if not entry then return nil end
  local endedAt, id, key = cmsgpack.unpack(entry)
  if is_kept(history, history.first, endedAt) then return nil end
  local newest = call('HMGET', history.key, 'i' .. id, 'k' .. key)
  call('HDEL', history.key, field, newest[1] == field and 'i' .. id or '', newest[2] == field and 'k' .. key or '')
  history.first, history.isChanged = history.first + 1, true
  return #entry
end

-- `record` is false if the server has evicted the message. `detail` is the result or the reason.
function History.keep_finished(queue, id, record, kind, claim, detail)
  if not record or string.byte(record) ~= LIVE or bit.band(queue[FLAGS], IS_EPHEMERAL) ~= 0 then return end
  local history, key = history_of(queue), Message.key_in(record)
  local field, previous = field_of(history.last + 1), call('HMGET', history.key, 'i' .. id, 'k' .. key)
  local entry = cmsgpack.pack(now, id, key, previous[1], previous[2], kind, claim and ClaimName.claimed_at(claim),
    claim and ClaimName.consumer_of(claim), detail, record)
  call('HSET', history.key, field, entry, 'i' .. id, field, 'k' .. key, field)
  history.last, history.lastEndedAt, history.isChanged = history.last + 1, now, true
  if history.last - history.first >= history.maxMessages then delete_oldest(history) end
end

-- Deletes messages that are past the setting, as many as one step may move and read.
function History.trim_history(queue)
  local history, bytes = queue[HISTORY] and history_of(queue), 0
  if not history or history.last == 0 then return {} end
  if not is_kept(history, history.last, history.lastEndedAt) then
    call('UNLINK', history.key)
    queue.history = nil
    return {}
  end
  for _ = 1, MAX_PER_STEP do
    local size = delete_oldest(history)
    if not size then return {} end
    bytes = bytes + size
    if bytes > MAX_PAGE_BYTES then break end
  end
  return { hasMore = true }
end

-- Ignores a refusal, because an access list need not allow the key to a user without a history.
function History.delete(prefix) redis.pcall('UNLINK', prefix .. ':history') end

-- Applies the JSON text of a changed setting.
function History.change_limits(queue, text)
  History.trim_history(queue)
  if queue.history then History.save(queue) end
  queue[HISTORY], queue.history = text ~= 'null' and text, nil
  if queue[HISTORY] then history_of(queue).isChanged = true else History.delete(QueueStore.prefix_of(queue)) end
end

-- Returns the item for an entry, and the number of the next entry of the listing. Returns nil if the entry does not fit.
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

-- `args` has a `limit`, and may have the number `from` and one of `id` and `key`.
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
