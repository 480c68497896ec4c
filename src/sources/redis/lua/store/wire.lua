-- Reads the arguments and encodes the replies of all operations except the fast ones. `calls/requests.ts` and
-- `calls/replies.ts` are the client's side.
--
-- An operation's arguments are one JSON object. JSON cannot hold binary data, so that follows as separate arguments
-- (attachments), which the object refers to by index. A reply is a Lua table with named fields. Redis would drop those
-- fields, so they are flattened to a list: name, value, name, value.

local argumentsAt

-- Remembers where the current operation's arguments start in `ARGV`. The indexes of its attachments are relative to
-- that position.
function Wire.begin_operation(at) argumentsAt = at end

-- Returns the current operation's attachment with this index, or nil if `number` is nil.
function Wire.attachment(number) return number and ARGV[argumentsAt + number] end

-- Flattens the named fields of a reply to lists, at any depth. Omits the fields that are false. Redis converts true to
-- 1.
function Wire.encode(value)
  if type(value) ~= 'table' then return value end
  if value[1] ~= nil then
    for i = 1, #value do
      if type(value[i]) == 'table' then value[i] = Wire.encode(value[i]) end
    end
    return value
  end
  local list = {}
  for name, field in pairs(value) do
    if field then list[#list + 1], list[#list + 2] = name, Wire.encode(field) end
  end
  return list
end

-- Builds the reply that reports a failure. `refusal` is a table with a `kind`, which `calls/refusals.ts` converts to an
-- error.
function Wire.refuse(refusal) return Wire.encode({ refusal = refusal }) end

-- Builds the reply for an error that Lua or a Redis command has raised. Some servers raise a table instead of a string.
function Wire.fail(raised)
  return Wire.refuse({ kind = 'failed', reason = tostring(type(raised) == 'table' and raised.err or raised) })
end

-- Sets a flag about the whole call, such as `isHintRefused`, which `run.lua` appends to the reply.
function Wire.remark(name)
  ownQueue.remarks = ownQueue.remarks or {}
  ownQueue.remarks[name] = true
end
