-- Checks the user's ACL and the types of the Redis keys before the first write. A command that failed later would leave
-- an operation half done.
--
-- The checks cost as much as several operations, so the client requests them only in its first call, and again after
-- each failure. Redis 6.2 cannot tell a script what its user may do, so there only the types are checked.

local function is_allowed(command, argumentCount, key)
  if not redis.acl_check_cmd then return true end
  local args = { key }
  for i = 2, argumentCount do args[i] = '0' end
  -- Use `pcall`, because `acl_check_cmd` raises an error for a command that the server has renamed or disabled.
  local isKnown, isAllowed = pcall(redis.acl_check_cmd, command, unpack(args))
  return isKnown and isAllowed
end

-- Returns a refusal if the user may not read and write a Redis key. Before a script starts, Redis checks only the keys
-- in `KEYS`.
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

-- Returns a refusal if a Redis key has the wrong type. It tests that by reading the key's length, because the ACL may
-- not allow `TYPE`.
local function check_type(key, suffix)
  local reply = redis.pcall(LENGTH_COMMANDS[suffix] or 'ZCARD', key)
  if type(reply) ~= 'number' then return { kind = 'unusable', key = key, reason = reply.err } end
end

-- Returns a refusal if any Redis key of the queue with this prefix has the wrong type.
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

-- Runs all checks. Returns a refusal if the user may not use a command or a Redis key, or if a key has the wrong type.
-- `topic` is the key prefix of the queue's topic, or ''.
function Access.verify(queue, topic)
  local prefix = QueueStore.prefix_of(queue)
  return check_commands(queue) or check_undeclared_keys(prefix) or Access.check_types(prefix) or
    QueueStore.has(queue, CLAIM_LIMITS) and Access.check_types(prefix, LIMIT_SUFFIXES) or
    queue[HISTORY] and Access.check_history(queue) or topic ~= '' and check_topic(queue, topic)
end
