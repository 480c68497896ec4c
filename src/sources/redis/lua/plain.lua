-- The fast functions for the most common requests: an enqueue of messages with only a payload, a claim, and an ack
-- without a result. They call the functions in `life` for everything else. A reply of 1 means that each message had the
-- usual result.
--
-- Lists begin with room for one message, because Lua is slow to grow a table. Numbers go to commands as text, because Redis
-- would print them as fractions, which is slow too.

function enqueue(q, at)
  local count, priority, ids = tonumber(A[at]), A[at + 1], at + 1
  if priority == '' or bit.band(q[RARE], BOUND + AGED + IDLE + TOPIC + LINED) ~= 0 then return life().enqueue(q, at) end
  for from = 1, count, STEP do
    local to = math.min(count, from + STEP - 1)
    for _, held in ipairs(call('HMGET', q[RECORDS], unpack(A, ids + from, ids + to))) do
      if held then return life().enqueue(q, at) end
    end
    for i = from, to do if #A[ids + count + i] > q[LARGEST] then return life().enqueue(q, at) end end
  end
  local latest, bytes = q[LATEST], 0
  local head = pack('MESSAGE', LIVE, 0, priority, 1, 0, now, 0, 0, 0)
  for from = 1, count, STEP do
    local records, places, last = { '', '' }, { '', '' }, 0
    for i = from, math.min(count, from + STEP - 1) do
      local id, payload = A[ids + i], A[ids + count + i]
      latest = latest + ARRIVAL_STEP
      if latest < now then latest = now end
      local arrival = pack('>d', latest)
      records[last + 1], records[last + 2] = id, head .. payload .. arrival
      places[last + 1], places[last + 2] = priority, arrival .. id
      last, bytes = last + 2, bytes + #payload
    end
    call('HSET', q[RECORDS], unpack(records))
    call('ZADD', q[READY], unpack(places))
  end
  q[LATEST], q[ENQUEUED], q[BYTES], q[WAKE] = latest, q[ENQUEUED] + count, q[BYTES] + bytes, q[WAKE] or true
  return 1
end

-- The name of a claim is its fence, the label from the client, and the id of the message. The reply has the time until
-- the next message is due, the first fence (0 if the queue is paused), and the end of the leases (negative if limits
-- hold all ready messages back). Then come the ids, and the records.
local function claim(q, at)
  local wanted, lease, label = tonumber(A[at]), tonumber(A[at + 1]), A[at + 2]
  local max, fence, till = math.min(wanted, STEP), math.max(q[FENCE] + 1, micros), math.min(nowRoundedUp + lease, FOREVER)
  local isPlain = bit.band(q[RARE], AGED + TIMED + PAUSED + GATED + LINED) == 0
  local last = format('%d', max - 1)
  local ids = max == 0 and {} or isPlain and call('ZRANGE', q[READY], '0', last) or life().take_ready(q, max, fence)
  -- Without messages, the empty list of ids stands for the records too.
  local reply, granted = { 0, fence, till, ids, ids }, #ids
  if granted > 0 then
    if isPlain then call('ZREMRANGEBYRANK', q[READY], '0', last) end
    local claims, score = { '', '' }, format('%d', till)
    for i = 1, granted do
      local id = sub(ids[i], 9)
      ids[i], claims[2 * i - 1], claims[2 * i] = id, score, format('%014x', fence + i - 1) .. label .. id
    end
    reply[5] = call('HMGET', q[RECORDS], unpack(ids))
    call('ZADD', q[CLAIMS], unpack(claims))
    q[FENCE] = fence + granted - 1
    if lease > q[LEASE] then q[LEASE] = lease end
    if till < q[NEXT_AT] then q[NEXT_AT], q[DUE] = till, till end
  end
  if granted < max then q[SEEN_EMPTY] = 1 end
  if not isPlain then life().explain_claim(q, reply) end
  -- After a claim that `STEP` has cut short, the 0 stays, so that the client claims again at once. -1: nothing is due.
  if granted < STEP or wanted == STEP then reply[1] = q[NEXT_AT] == FOREVER and -1 or math.max(0, q[NEXT_AT] - now) end
  local missed = bit.band(q[RARE], EPHEMERAL + GROUP) ~= 0 and life().add_losses(q, reply) or 0
  -- Keep an empty answer too. A repeat must not claim anything, because the client may have got the first answer.
  return reply, pack('CLAIMED', reply[1], reply[2], reply[3], granted, missed)
end

-- The arguments are the total size of the messages, and then the claims without duplicates.
local function ack(q, at, count)
  local first, last, acked = at + 1, at + count - 1, count - 1
  if acked > STEP or q[NEXT_AT] <= now or q[RARE] >= LINED then return life().ack(q, first, last) end
  -- Check several claims before any is removed. For a single claim, `ZREM` itself shows whether it was live.
  for _, till in ipairs(acked > 1 and call('ZMSCORE', q[CLAIMS], unpack(A, first, last)) or {}) do
    if not till then return life().ack(q, first, last) end
  end
  if call('ZREM', q[CLAIMS], unpack(A, first, last)) == 0 then return { 'stale' } end
  local ids, ended, outcome, find = { '' }, { '', '' }, pack('OUTCOME', DONE, 0, now), string.find
  for i = 1, acked do
    local claim = A[at + i]
    local id = sub(claim, find(claim, '\n', 1, true) + 1)
    ids[i], ended[2 * i - 1], ended[2 * i] = id, id, outcome
  end
  call('HSET', q[RECORDS], unpack(ended))
  call('RPUSH', q[ENDS], unpack(ids))
  q[ACKED], q[BYTES], q[ROOM] = q[ACKED] + acked, q[BYTES] - tonumber(A[at]), q[ROOM] - acked
  if bit.band(q[RARE], NOTED) ~= 0 then for _, id in ipairs(ids) do life().forget_notes(q, id) end end
  trim(q)
  return 1
end
