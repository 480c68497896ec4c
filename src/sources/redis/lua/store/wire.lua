-- The arguments and replies of all operations but the fast ones. `calls/requests.ts` and `calls/replies.ts` are the other end.
--
-- The arguments are one JSON object. JSON cannot hold bytes, so those follow it as attachments, and the object has their
-- numbers. A reply is a table with names. Redis would drop the names, so they travel in a list: name, value, name, value.

local argumentsAt

-- Sets the index of the present operation's first argument. Its attachments count from there.
function Wire.begin_operation(at) argumentsAt = at end

-- The bytes of an attachment of the present operation, or nil without a number.
function Wire.attachment(number) return number and ARGV[argumentsAt + number] end

-- Turns the names of a reply into lists, at any depth. Leaves out the names whose value is false. Redis turns true into 1.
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

-- The reply for a refusal: a table with a `kind`. `calls/refusals.ts` has the error for each kind.
function Wire.refuse(refusal) return Wire.encode({ refusal = refusal }) end

-- The reply for an error that Lua or a command has raised. Some servers raise a table.
function Wire.fail(raised)
  return Wire.refuse({ kind = 'failed', reason = tostring(type(raised) == 'table' and raised.err or raised) })
end

-- Tells the client a fact about the whole call.
function Wire.remark(name)
  ownQueue.remarks = ownQueue.remarks or {}
  ownQueue.remarks[name] = true
end
