-- Finds out before the first write whether the server would refuse a later command, which would leave an operation half done.
--
-- The checks cost as much as several operations. So the client asks for them in its first call, and again after each failure.
-- Redis 6.2 cannot tell a script what its user may do. There only the types are checked.

local function is_allowed(command, argumentCount, key)
  if not redis.acl_check_cmd then return true end
  local args = { key }
  for i = 2, argumentCount do args[i] = '0' end
  -- The check raises an error for a command that the server has renamed or disabled.
  local isKnown, isAllowed = pcall(redis.acl_check_cmd, command, unpack(args))
  return isKnown and isAllowed
end

-- The refusal if the user may not read and write a key. Redis itself checks only the keys that a call declares.
function Access.check_key(key)
  if not is_allowed('LPOP', 1, key) then return { kind = 'forbidden', what = 'the key ' .. key } end
end

local function check_commands(queue)
  local missing = {}
  for command, argumentCount in pairs(COMMANDS) do
    if not is_allowed(command, argumentCount, queue[QUEUE_KEY]) then missing[#missing + 1] = '+' .. command:lower() end
  end
  table.sort(missing)
  if missing[1] then return { kind = 'forbidden', what = table.concat(missing, ' ') } end
end

-- The refusal if a key holds a value of another type. An access list need not allow `TYPE`, so this counts the members.
local function check_type(key, suffix)
  local reply = redis.pcall(LENGTH_COMMANDS[suffix] or 'ZCARD', key)
  if type(reply) ~= 'number' then return { kind = 'unusable', key = key, reason = reply.err } end
end

-- The refusal if a key of the queue with this prefix has the wrong type.
function Access.check_types(prefix, suffixes)
  for _, suffix in ipairs(suffixes or KEY_SUFFIXES) do
    local refusal = check_type(prefix .. ':' .. suffix, suffix)
    if refusal then return refusal end
  end
end

local function check_undeclared_keys(prefix)
  for _, suffix in ipairs({ REQUEST_PREFIX, unpack(LIMIT_SUFFIXES) }) do
    local refusal = Access.check_key(prefix .. ':' .. suffix)
    if refusal then return refusal end
  end
end

function Access.check_history(queue)
  local key = QueueStore.key_for(queue, 'history')
  return Access.check_key(key) or check_type(key, 'history')
end

local function check_topic(queue, topic)
  local refusal = Access.check_key(topic .. ':queue') or Access.check_key(topic .. ':groups') or
    Access.check_types(topic, { 'queue', 'groups' })
  if refusal or not QueueStore.has(queue, IS_TOPIC) then return refusal end
  for _, group in ipairs(Transient.groups(queue)) do
    refusal = refusal or not Access.check_key(group .. ':queue') and Access.check_types(group)
  end
  return refusal
end

-- The refusal if the user lacks a command or a key, or if a key has the wrong type. `topic` is the key prefix of the
-- queue's topic, or empty.
function Access.verify(queue, topic)
  local prefix = QueueStore.prefix_of(queue)
  return check_commands(queue) or check_undeclared_keys(prefix) or Access.check_types(prefix) or
    QueueStore.has(queue, CLAIM_LIMITS) and Access.check_types(prefix, LIMIT_SUFFIXES) or
    queue[HISTORY] and Access.check_history(queue) or topic ~= '' and check_topic(queue, topic)
end
