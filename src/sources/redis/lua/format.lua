-- Checks the format of a queue, and applies the additions to it. `docs/formats.md` says what an addition may do.

-- Each addition is a function of the queue. Append only: a queue stores how many of them it has.
local ADDITIONS = {}

-- Format 1 had other keys. Its hash `:q` says 1 until an upgrade begins. A client passes that key last, until it has opened
-- the queue.
function life.has_old_format(q)
  return KEYS[#KEYS] == key_for(q, 'q') and call('HGET', KEYS[#KEYS], 'format') == '1'
end

-- The error if this script cannot use the queue. A queue of version 0 has no settings yet. During an upgrade it has version 1.
function life.refuse_format(q)
  local version = q[VERSION] == 0 and life.has_old_format(q) and 1 or q[VERSION]
  return version ~= FORMAT and version ~= 0 and { '!', 'format', version, FORMAT, q[QUEUE] } or nil
end

function life.apply_additions(q)
  for number = tonumber(call('HGET', q[QUEUE], 'additions') or 0) + 1, #ADDITIONS do
    ADDITIONS[number](q)
    call('HSET', q[QUEUE], 'additions', number)
  end
end
