-- Settles claims in all other ways than a plain ack, renews leases, and answers repeated requests.

-- The end of a claim's lease, or false if the claim is not live.
local function live_until(q, claim)
  local till = tonumber(call('ZSCORE', q[CLAIMS], claim) or 0)
  return till > now and till
end

-- The queue whose keys begin at this index, or the error. One call reads each queue once, and saves it at its end.
local function opened(keys, at)
  if not queues[keys[at]] then
    local other = open(keys, at, '')
    local wrongFormat = life.refuse_format(other)
    if wrongFormat then return nil, wrongFormat end
    if other[NEXT_AT] <= now then life.catch_up(other, A[3] == 'enqueue') end
    queues[keys[at]] = other
  end
  return queues[keys[at]]
end

-- Checks or stores the forwarded messages of a settlement. Returns the error if they do not fit.
local function carry(q, parcels, phase, leaving)
  for _, parcel in ipairs(parcels or {}) do
    local to, refusal = opened(KEYS, parcel.to)
    if to then
      to.isUsed = true
      refusal = life.store(to, parcel.at, parcel.count, '', phase, to == q and leaving)
    end
    if phase == 'check' and refusal then return refusal end
  end
end

local ends = {}

function ends.ack(q, m, command)
  if command.parcels then life.count(q, 'forwarded') else q[ACKED] = q[ACKED] + 1 end
  life.finish(q, m, DONE, command.result)
  return command.parcels and 'forwarded' or 'acked'
end

function ends.release(q, m, command)
  if command.delayMs > 0 then life.limits().let_rest(q, m, command.delayMs) end
  if command.flag == '1' then return life.return_uncounted(q, m, 0) end
  if q[RARE] >= GATED then life.limits().remove_start(q, m, command.claim) end
  return life.enter(q, m)
end

function ends.requeue(q, m, command)
  if command.flag ~= '1' then return life.return_uncounted(q, m, command.delayMs) end
  return life.fail_attempt(q, m, command.reason or 'attempt ' .. m.attempt .. ' failed', command.delayMs)
end

ends['dead-letter'] = function(q, m, command)
  if command.parcels then return life.die_elsewhere(q, m, command.reason) end
  m.deliveries = m.deliveries + 1
  life.add_error(m, command.reason)
  return life.die(q, m, command.reason, m.attempt)
end

local function settle(q, command)
  local till = live_until(q, command.claim)
  if not till then return 'stale' end
  local m = life.message_of(q, command.claim, life.id_of(command.claim))
  if not m then return 'stale' end
  call('ZREM', q[CLAIMS], command.claim)
  m.left = CLAIMS
  if command.kind ~= 'ack' and life.notes(q, m.id).isCancelled then return life.cancelled(q, m) end
  -- The settled message leaves, and makes room for the forwarded ones.
  q[BYTES] = q[BYTES] - m.size
  local refusal = carry(q, command.parcels, 'check', m.id)
  q[BYTES] = q[BYTES] + m.size
  if refusal then
    call('ZADD', q[CLAIMS], till, command.claim)
    return refusal
  end
  local state = ends[command.kind](q, m, command)
  carry(q, command.parcels, 'store')
  return state
end

function life.ack(q, first, last)
  local results = {}
  for i = first, last do results[#results + 1] = settle(q, { kind = 'ack', claim = A[i] }) end
  return results
end

-- Each command has seven arguments. The delay of a release is the rest of its queue or key. Then come its forwarded
-- messages. For each queue: the index of its first key, the number of messages, and the messages.
function life.settle(q, at)
  local results = {}
  for i = 1, tonumber(A[at]) do
    local reason, result, parcels = A[at + 5], A[at + 6], tonumber(A[at + 7])
    local command = { kind = A[at + 1], claim = A[at + 2], flag = A[at + 3], delayMs = tonumber(A[at + 4]),
      reason = reason ~= '' and sub(reason, 2) or nil, result = result ~= '' and sub(result, 2) or nil,
      parcels = parcels > 0 and {} or nil }
    at = at + 7
    for index = 1, parcels do
      local count = tonumber(A[at + 2])
      command.parcels[index] = { to = tonumber(A[at + 1]), count = count, at = at + 2 }
      at = at + 2 + 4 * count
    end
    results[i] = settle(q, command)
  end
  return results
end

function life.renew(q, at)
  local replies = {}
  for i = 1, tonumber(A[at]) do
    local claim, lease, progress = A[at + 1], tonumber(A[at + 2]), A[at + 3]
    at = at + 3
    replies[i] = { 'stale', 0 }
    if live_until(q, claim) then
      local till, id = math.min(nowRoundedUp + lease, FOREVER), life.id_of(claim)
      call('ZADD', q[CLAIMS], till, claim)
      life.update_next_due(q, till)
      q[LEASE] = math.max(q[LEASE], lease)
      if progress ~= '' then life.note(q, id, 'progress', { claim, sub(progress, 2) }) end
      replies[i] = { life.notes(q, id).isCancelled and 'cancelled' or 'renewed', till }
    end
  end
  return replies
end

-- The stored answer to a repeated request, if there is one. `run.lua` describes the text in `stored`.
function life.stored_reply(q, stored, verb, seq, floor)
  if seq < floor then return { '!', 'expired' } end
  local _, at = stored:find(format('\n%.0f ', seq), KEPT_SIZE + 1, true)
  if not at then return end
  local following = stored:find('\n%d', at) or #stored + 1
  local answer = sub(stored, at + 1, following - 1):gsub('\n ', '\n')
  if answer == '' then return 1 end
  if verb == 'claim' then return life.claims_of(q, unpacked('CLAIMED', answer)) end
  return cmsgpack.unpack(answer)
end

-- Rebuilds the reply to a repeated claim from the claims that are still live. The client skips the gaps.
function life.claims_of(q, nextDueMs, fence, till, count, missed)
  local ids, records = {}, {}
  local reply = { nextDueMs, fence, till, ids, records }
  for i = 1, count do ids[i], records[i] = '', false end
  local function collect(from, to)
    local found = 0
    for _, claim in ipairs(call('ZRANGEBYSCORE', q[CLAIMS], from, to)) do
      local i = life.fence_of(claim) - fence + 1
      if i >= 1 and i <= count then
        ids[i], found = life.id_of(claim), found + 1
        records[i] = call('HGET', q[RECORDS], ids[i])
      end
    end
    return found
  end
  -- Read all claims of the queue only if one of these was renewed or has ended. `plain.lua` says why `till` has a sign.
  if collect(math.abs(till), math.abs(till)) < count then collect('-inf', '+inf') end
  if life.has(q, EPHEMERAL + GROUP) then life.add_losses(q, reply, missed) end
  return reply
end
