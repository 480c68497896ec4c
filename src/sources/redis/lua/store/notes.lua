-- The notes of a message, which few messages have. They stand apart from its record, because a claim writes no record.
--
--   progress      the name of a claim, and the last progress of that claim
--   isCancelled   a caller has requested its cancel
--   isWatched     a caller waits for its outcome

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

-- Deletes the notes of a message that has ended. Callers that wait for its outcome get a hint. A cancel frees the id, also
-- of a message that `isDone`.
function Notes.forget(queue, id, isDone)
  if not QueueStore.has(queue, HAS_NOTES) then return end
  local notes = Notes.read(queue, id)
  if notes.isWatched then send_hint(queue[QUEUE_KEY], 'outcome:' .. id) end
  if notes.isCancelled and isDone then Moves.add(queue, id, false) end
  if call('HDEL', queue[NOTES_KEY], id) == 1 then
    QueueStore.set_flag(queue, HAS_NOTES, call('EXISTS', queue[NOTES_KEY]) == 1)
  end
end
