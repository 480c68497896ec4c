-- Runs the steps of one call in order. A repeated step gets its first answer and does not run again.
--
-- For this, the queue keeps four things for each session: the lowest request number that it may repeat, the highest
-- number that has an answer, the time of its last call, and the answers.
--
-- Each answer is stored as `\n<number> <bytes>`, with a space after each `\n` in the bytes. So one search finds an answer
-- among thousands. A loop in Lua for each repeat would block the server for many seconds if a client repeated them all.

local q = own
local verbs = { enqueue = enqueue, claim = claim, ack = ack }

local wrongFormat = q[VERSION] ~= FORMAT and life().refuse_format(q)
if wrongFormat then return wrongFormat end

-- A server without memory refuses a script if its first write needs memory. Only an enqueue may fail like this, so all
-- other calls begin with a delete.
if A[3] ~= 'enqueue' then call('HDEL', q[QUEUE], '') end

-- A queue of version 0 has no settings: it is new, or the server has lost or deleted it. A call that only shows the queue
-- sees an empty one then, and stores nothing.
local isShowing = q[VERSION] == 0 and life().only_shows()
if q[VERSION] == 0 and not isShowing then
  local refusal = life().make_again(q)
  if refusal then return refusal end
end

local storedFloor, storedSeq = 0, -1
if storedAnswers then storedFloor, storedSeq = unpacked('KEPT', storedAnswers) end
if q[NEXT_AT] <= now and A[3] ~= 'sweep' then life().catch_up(q, A[3] == 'enqueue' and tonumber(A[4]) > storedSeq) end

-- `answers` has the old answers as one text, and then the new ones.
local floor, lastSeq, replies, answers, at = math.max(storedFloor, tonumber(A[2])), storedSeq, {}, { '' }, 3
while at < #A do
  local verb, seq, count, from = A[at], tonumber(A[at + 1]), tonumber(A[at + 2]), at + 3
  local reply, answer
  if seq > 0 and (seq <= storedSeq or seq < floor) then reply = life().stored_reply(q, storedAnswers, verb, seq, floor) end
  if not reply then
    reply, answer = (verbs[verb] or life()[verb])(q, from, count)
    if seq > 0 then
      answer = answer or reply == 1 and '' or cmsgpack.pack(reply)
      answers[#answers + 1] = '\n' .. A[at + 1] .. ' ' .. answer:gsub('\n', '\n ')
      lastSeq = math.max(lastSeq, seq)
    end
  else
    -- Makes `save` write, so that a `WAIT` on this connection also covers the first try.
    q.mustWrite = true
  end
  replies[#replies + 1] = reply
  at = from + count
end

if isShowing then return replies end

-- An enqueue that has made no message ready may not have written yet. After this delete, a full server stores its answer.
if A[3] == 'enqueue' and not q[WAKE] then call('HDEL', q[QUEUE], '') end
if q[TIDY_AT] <= now then life().tidy(q) end
if queues then
  for _, other in pairs(queues) do if other ~= q then save(other) end end
end
if answers[2] and floor <= storedSeq then
  -- Keep the old answers from the first one that the session may still request. The loop ends at `storedSeq` at the latest.
  local from, seq = KEPT_SIZE, nil
  repeat from, seq = storedAnswers:match('()\n(%d+)', from + 1) until tonumber(seq) >= floor
  answers[1] = sub(storedAnswers, from)
end
save(q, session, answers[2] and pack('KEPT', floor, lastSeq, now) .. table.concat(answers))
return replies
