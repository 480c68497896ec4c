-- Keeps messages that have the same `runAt` in the order in which they were enqueued. Both enqueue paths call it.
--
-- Such messages have the same score in the sorted set `:delayed`, so their arrival times decide the order. So each new
-- message gets an arrival time just after the previous message with that score. One Redis command finds that message.

local function last_arrival_at(queue, readyAt)
  local last = call('ZRANGE', queue[DELAYED_KEY], readyAt, readyAt, 'BYSCORE', 'REV', 'LIMIT', '0', '1')[1]
  return last and unpack_struct(ARRIVAL_LAYOUT, last)
end

-- Returns the delay of a new message with a `runAt`, and also `readyAt` if the message waits for exactly that time. If
-- the clocks of the client and the server differ too much, it keeps the client's `delayMs`. The TypeScript version is
-- `agreedReadyAt`.
function Dates.plan(queue, delayMs, readyAt)
  if math.abs(now + delayMs - readyAt) >= MAX_CLOCK_GAP_MS then return delayMs end
  if readyAt > now then return readyAt - now, readyAt end
  -- The time has passed, but earlier messages for it may still be in `:delayed`. Make the new message arrive after
  -- them.
  queue[LAST_ARRIVAL] = math.max(queue[LAST_ARRIVAL], last_arrival_at(queue, readyAt) or 0)
  return 0
end

-- Returns the arrival time for the next message that waits for `readyAt`. It caches the last one, because this call's
-- earlier messages may not be stored yet.
function Dates.next_arrival_at(queue, readyAt)
  queue.dates = queue.dates or {}
  local last = queue.dates[readyAt] or last_arrival_at(queue, readyAt)
  queue.dates[readyAt] = last and math.max(readyAt, last + arrival_gap_at(last)) or readyAt
  return queue.dates[readyAt]
end
