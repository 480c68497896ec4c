-- Keeps the order of the messages for one `runAt`.
--
-- They share one score in `:delayed`, so their arrivals decide. Each arrives a gap behind the last, which one command finds.

local function last_arrival_at(queue, readyAt)
  local last = call('ZRANGE', queue[DELAYED_KEY], readyAt, readyAt, 'BYSCORE', 'REV', 'LIMIT', '0', '1')[1]
  return last and unpack_struct(ARRIVAL_LAYOUT, last)
end

-- Returns the delay of a new message, and its `readyAt` if it waits for that. The twin is `agreedReadyAt`.
function Dates.plan(queue, delayMs, readyAt)
  if math.abs(now + delayMs - readyAt) >= MAX_CLOCK_GAP_MS then return delayMs end
  if readyAt > now then return readyAt - now, readyAt end
  -- Upkeep may not have come to the earlier messages for this date yet.
  queue[LAST_ARRIVAL] = math.max(queue[LAST_ARRIVAL], last_arrival_at(queue, readyAt) or 0)
  return 0
end

-- The arrival of the next message that waits for `readyAt`. The earlier messages of this call may not be stored yet.
function Dates.next_arrival_at(queue, readyAt)
  queue.dates = queue.dates or {}
  local last = queue.dates[readyAt] or last_arrival_at(queue, readyAt)
  queue.dates[readyAt] = last and math.max(readyAt, last + arrival_gap_at(last)) or readyAt
  return queue.dates[readyAt]
end
