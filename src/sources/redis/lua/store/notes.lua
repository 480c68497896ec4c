-- Stores optional facts about a message (its notes) in the hash `:notes`. They are separate from the message's record,
-- so that a claimed message's record need not be rewritten.
--
--   progress      the name of a claim, and the last progress that this claim has reported
--   isCancelled   a caller has asked to cancel the message
--   isWatched     a caller is waiting for the message's outcome

function Notes.read(queue, id)
  local packed = QueueStore.has(queue, HAS_NOTES) and call('HGET', queue[NOTES_KEY], id)
  return packed and cmsgpack.unpack(packed) or {}
end

function Notes.write(queue, id, name, value)
  local notes = Notes.read(queue, id)
  notes[name] = value
  call('HSET', queue[NOTES_KEY], id, cmsgpack.pack(notes))
  QueueStore.set_flag(queue, HAS_NOTES, true)
end

-- Deletes the notes of a message that has ended, and wakes the callers that wait for its outcome. If the message was
-- acked (`isDone`) despite a cancel, records that in `:moves`, because a cancel makes the id reusable.
function Notes.forget(queue, id, isDone)
  if not QueueStore.has(queue, HAS_NOTES) then return end
  local notes = Notes.read(queue, id)
  if notes.isWatched then send_hint(queue[QUEUE_KEY], 'outcome:' .. id) end
  if notes.isCancelled and isDone then Moves.add(queue, id, false) end
  if call('HDEL', queue[NOTES_KEY], id) == 1 then
    QueueStore.set_flag(queue, HAS_NOTES, call('EXISTS', queue[NOTES_KEY]) == 1)
  end
end
