-- Checks the format of a queue, and applies the additions to it. `docs/formats.md` says what an addition may do.

-- Each addition is a function of the queue. Append only: a queue stores how many of them it has.
local ADDITIONS = {}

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

-- The format of a topic's group. A group that the user may not read counts as having the format of its topic.
local function format_of_group(topic, prefix)
  if prefix == QueueStore.prefix_of(ownQueue) then return ownQueue[VERSION] end
  local state = redis.pcall('HGET', prefix .. ':queue', 'state')
  return type(state) == 'table' and topic[VERSION] or state and string.byte(state)
end

-- The oldest format that can hold a queue. A topic also needs the format of each of its groups, because an earlier
-- release would publish past a group whose format it refuses, without an error.
local function format_for(queue)
  if QueueStore.has(queue, HAS_AGEING) and QueueStore.has(queue, HAS_KEY_QUEUES) then return KEY_AGEING_FORMAT end
  if queue[VERSION] == FORMAT or not QueueStore.has(queue, IS_TOPIC) then return FORMAT end
  for _, prefix in ipairs(Transient.groups(queue)) do
    if format_of_group(queue, prefix) == KEY_AGEING_FORMAT then return KEY_AGEING_FORMAT end
  end
  return FORMAT
end

-- Gives a queue the format that its settings need. If the queue is a group, its topic follows.
function Format.update(queue)
  local before = queue[VERSION]
  queue[VERSION] = format_for(queue)
  if math.max(before, queue[VERSION]) == FORMAT or not QueueStore.has(queue, IS_GROUP) then return end
  local topic = QueueStore.other(Transient.keys_of(call('HGET', queue[QUEUE_KEY], 'topic')), 1)
  if topic and topic[VERSION] ~= 0 then topic[VERSION] = math.max(queue[VERSION], format_for(topic)) end
end

function Format.apply_additions(queue)
  for number = tonumber(call('HGET', queue[QUEUE_KEY], 'additions') or 0) + 1, #ADDITIONS do
    ADDITIONS[number](queue)
    call('HSET', queue[QUEUE_KEY], 'additions', number)
  end
end
