-- Enforces `perKey.maxLength`, the limit on the messages of one key, for `enqueueing.lua`, which enforces the
-- queue-wide limits. `sources/lifecycle/room.ts` explains the rules.
--
-- A key's own counters omit the delayed messages that were never delivered. The sorted set `:untried` holds those, by
-- key and arrival. An earlier release leaves stale entries there, so a key that seems full first checks its entries
-- against `:delayed`.

local function untried_key(queue) return QueueStore.key_for(queue, 'untried') end

local function range_of(key)
  local prefix = Gate.prefix_of(key)
  return '[' .. prefix, '(' .. prefix .. '\255\255\255', #prefix
end

-- Updates `:untried` for a message that was never delivered, and has left or entered `:delayed`.
function Room.move_untried(queue, message, from, to)
  local key = Message.key_of(message)
  if key == NO_KEY then return end
  local prefix = Gate.prefix_of(key)
  if from == DELAYED_KEY then call('ZREM', untried_key(queue), prefix .. (message.leftArrival or message.arrival) .. message.id) end
  if to == DELAYED_KEY then call('ZADD', untried_key(queue), 0, prefix .. Message.member_of(message)) end
end

-- Rebuilds `:untried` after `perKey.maxLength` was set, or deletes it after the limit was removed.
function Room.recount(queue)
  call('UNLINK', untried_key(queue))
  for _, member in ipairs(QueueStore.max_key_length(queue) and call('ZRANGE', queue[DELAYED_KEY], 0, -1) or {}) do
    local message = QueueStore.message_of(queue, DELAYED_KEY, member)
    if message and message.deliveries == 0 then Room.move_untried(queue, message, nil, DELAYED_KEY) end
  end
end

-- Deletes a key's stale entries from `:untried`, page by page, until a page has none. Entries whose delay has ended
-- sort first.
local function forget_stale(queue, key)
  local from, to, prefixSize = range_of(key)
  repeat
    local entries, members, stale = call('ZRANGEBYLEX', untried_key(queue), from, to, 'LIMIT', 0, MAX_SEARCHED), {}, {}
    for i, entry in ipairs(entries) do members[i] = sub(entry, prefixSize + 1) end
    for i, dueAt in ipairs(members[1] and call('ZMSCORE', queue[DELAYED_KEY], unpack(members)) or {}) do
      if not dueAt then stale[#stale + 1] = entries[i] end
    end
    if stale[1] then call('ZREM', untried_key(queue), unpack(stale)) end
    from = entries[1] and '(' .. entries[#entries]
  until not stale[1]
end

-- Returns the number of a key's messages. A result of at most `harmless` may include stale entries, because they are
-- checked only above it.
local function length_of(queue, key, harmless)
  local from, to = range_of(key)
  local counted = KeyQueues.length_of(queue, key)
  local untried = call('ZLEXCOUNT', untried_key(queue), from, to)
  if untried == 0 or counted + untried <= harmless then return counted + untried end
  forget_stale(queue, key)
  return counted + call('ZLEXCOUNT', untried_key(queue), from, to)
end

function Room.length_of_key(queue, args) return { length = length_of(queue, args.key, 0) } end

local function is_newer(one, other) return one.arrivedAt > other.arrivedAt end

-- Reads the next ready messages of one rank of a key into `rank.page`, sorted with the oldest last.
local function read_page(index, rank, prefixSize)
  for i, entry in ipairs(call('ZRANGEBYLEX', index.keyed, rank.from, rank.to, 'LIMIT', 0, rank.pageSize)) do
    local member = sub(entry, prefixSize + 3 + index.placeSize)
    rank.page[i], rank.from = { member = member, arrivedAt = Message.arrived_at(member) }, '(' .. entry
  end
  table.sort(rank.page, is_newer)
end

-- Returns the range in `:keyed` of each rank (priority level) among a key's ready messages.
local function ranks_of(index, key)
  local ranks, from, to, prefixSize = {}, range_of(key)
  while true do
    local entry = call('ZRANGEBYLEX', index.keyed, from, to, 'LIMIT', 0, 1)[1]
    if not entry then return ranks, prefixSize end
    local ages = index.placeSize > 0 and unpack_struct('>H', entry, prefixSize + 1) == 0
    from = '(' .. sub(entry, 1, prefixSize + 2) .. '\255'
    ranks[#ranks + 1] = { from = '[' .. entry, to = from, pageSize = ages and MAX_COMPARED_AGES or 1, page = {} }
  end
end

-- Returns an iterator over a key's ready messages, oldest first. The TypeScript version is `oldestAmong`.
local function oldest_first(queue, key)
  local index = KeyIndex.of(queue)
  local ranks, prefixSize = ranks_of(index, key)
  return function()
    while true do
      local oldest
      for _, rank in ipairs(ranks) do
        local page = rank.page
        if not (page[1] or rank.isEmpty) then read_page(index, rank, prefixSize) end
        rank.isEmpty = not page[1]
        if page[1] and (not oldest or is_newer(oldest[#oldest], page[#page])) then oldest = page end
      end
      if not oldest then return nil end
      local message = QueueStore.message_of(queue, READY_KEY, table.remove(oldest).member)
      if message then return message end
    end
  end
end

-- Splits a charge (the length and bytes that a batch adds) by key, in the order of the batch.
local function shares_of(charge)
  local shares, byKey = {}, {}
  for _, message in ipairs(charge.coming) do
    local key = Message.key_of(message)
    local share = byKey[key] or { key = key, length = 0, bytes = 0 }
    if not byKey[key] then shares[#shares + 1], byKey[key] = share, share end
    share.length, share.bytes = share.length + 1, share.bytes + message.size
  end
  for _, message in pairs(charge.replaced) do
    local share = byKey[Message.key_of(message)]
    if share then share.length, share.bytes = share.length - 1, share.bytes - message.size end
  end
  return shares
end

-- Returns the messages that must be dropped so that a charge fits, and a refusal if it cannot fit. Moves no message.
--
-- `leavingId` is a claimed message that was already removed from `:claimed` and from the queue's size, but still counts
-- in its key queue.
function Room.plan_room_of_keys(queue, charge, leavingId)
  local limits, max, shares = QueueStore.settings(queue).limits, QueueStore.max_key_length(queue), shares_of(charge)
  local dropped, net, leavingKey = {}, { length = charge.length, bytes = charge.bytes }, nil
  if leavingId then leavingKey = KeyIndex.key_in(call('HGET', queue[MESSAGES_KEY], leavingId)) end
  local function drop_oldest_of(share)
    if limits.whenFull ~= 'dropOldest' or charge.dropsNone then return false end
    share.next_oldest = share.next_oldest or oldest_first(queue, share.key)
    local oldest
    repeat oldest = share.next_oldest() until not (oldest and charge.replaced[oldest.id])
    if not oldest then return false end
    for _, each in ipairs({ share, net }) do each.length, each.bytes = each.length - 1, each.bytes - oldest.size end
    dropped[#dropped + 1] = oldest
    return true
  end
  local function refusal(limit, limitMax, key)
    return { kind = 'full', key = queue[QUEUE_KEY], limit = limit, max = limitMax, fullKey = key }
  end
  for _, share in ipairs(shares) do
    if share.key ~= NO_KEY and share.length > 0 then
      local room = max + (leavingKey == share.key and 1 or 0)
      local length = length_of(queue, share.key, room - share.length)
      while length + share.length > room do
        if not drop_oldest_of(share) then return dropped, refusal('maxLength', max, share.key) end
      end
    end
  end
  if not QueueStore.has(queue, IS_BOUNDED) then return dropped end
  local length = Enqueueing.length_for_limits(queue)
  local function exceeded_by(part) return Enqueueing.exceeded_bound(limits, part, length + net.length, queue[BYTES] + net.bytes) end
  for _, share in ipairs(shares) do
    while exceeded_by(share) and drop_oldest_of(share) do end
  end
  local bound = exceeded_by(net)
  return dropped, bound and refusal(bound, limits[bound])
end
