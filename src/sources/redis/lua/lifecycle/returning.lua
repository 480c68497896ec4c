-- The `take_back` operation: enqueues dead letters into this queue again, as new messages.
-- `sources/lifecycle/returning.ts` explains the rules.
--
-- Each local function returns the result for one dead letter, or nil and a refusal (a reply that reports a failure).

local function store(queue, message)
  local statuses, refusal = Enqueueing.enqueue(queue, { batch = { message }, dropsNone = true })
  if refusal then return nil, refusal end
  return statuses == AS_USUAL and 'returned' or 'duplicate'
end

local function replace_own(queue, returning)
  local letter = QueueStore.read(queue, returning.id)
  if not letter or letter.kind ~= DEAD or letter.enqueuedAt ~= returning.enqueuedAt then return 'gone' end
  returning.message.ifExists = 'again'
  return store(queue, returning.message)
end

local function take_from(queue, returning, from)
  local letter = QueueStore.read(from, returning.id)
  if not letter or letter.enqueuedAt ~= returning.enqueuedAt then return 'gone' end
  if letter.kind == LIVE and not QueueStore.is_waiting(from, letter) then return 'claimed' end
  local state, refusal = store(queue, returning.message)
  if state ~= 'returned' then return state, refusal end
  if letter.kind == DEAD then call('ZREM', from[DEAD_KEY], letter.id)
  else QueueStore.detach(from, letter) end
  QueueStore.drop(from, letter, 'cancelled')
  return state
end

local function take_with_receipt(queue, returning)
  if QueueStore.find(queue, returning.id) then return 'gone' end
  local state, refusal = store(queue, returning.message)
  if state ~= 'returned' then return state, refusal end
  local forgotten = QueueStore.read(queue, returning.id)
  if forgotten then Outcomes.blank(queue, { forgotten }) end
  QueueStore.add_outcome(queue, returning.id, DONE)
  trim_outcomes(queue)
  return state
end

-- `args.keysAt` is the index in `KEYS` of the queue that holds the dead letters. It is nil if this call cannot access
-- that queue.
function Returning.take_back(queue, args)
  local from, unusable
  if args.keysAt then from, unusable = Settling.open_target(args.keysAt) end
  if unusable then return nil, unusable end
  local take = from == queue and replace_own or from and take_from or take_with_receipt
  local results = {}
  for i, returning in ipairs(args.letters) do
    local state, refusal = take(queue, returning, from)
    results[i] = state or { refusal = refusal }
  end
  return results
end
