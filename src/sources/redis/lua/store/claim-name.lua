-- Builds and parses the name of a claim, which is its member in the sorted set `:claimed`:
--
--   <fence, 14 hexadecimal digits> <label> <message id>
--
-- The client builds the label (`calls/tokens.ts`) from a flag character, a secret, a tab, the consumer's name and a
-- line break. The flag is `!` for an at-most-once delivery, `~` for `makesDeadLetters`, and otherwise `-`.
--
-- Anyone who knows the name can settle the claim, so only the reply to the claim itself may contain it.

function ClaimName.make(fence, label, id) return format(FENCE_FORMAT, fence) .. label .. id end

function ClaimName.id_of(claim) return sub(claim, string.find(claim, '\n', 1, true) + 1) end

-- Returns a claim's fence, which is also the time of the claim in microseconds.
function ClaimName.fence_of(claim) return tonumber(sub(claim, 1, FENCE_DIGITS), 16) end

function ClaimName.claimed_at(claim) return math.floor(ClaimName.fence_of(claim) / 1000) end

function ClaimName.is_at_most_once(claim) return sub(claim, FENCE_DIGITS + 1, FENCE_DIGITS + 1) == '!' end

function ClaimName.makes_dead_letters(claim) return sub(claim, FENCE_DIGITS + 1, FENCE_DIGITS + 1) == '~' end

function ClaimName.consumer_of(claim) return string.match(claim, '\t([^\n]*)') end
