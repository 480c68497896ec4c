-- The name of a claim, which is its member in the claimed set:
--
--   <fence, 14 hexadecimal digits> <label> <id of the message>
--
-- The client makes the label (`calls/tokens.ts`): a mark, a secret, a tab, the consumer and a line break. The mark is `!` for a
-- delivery at most once, `~` for `makesDeadLetters`, or else `-`.
-- The name settles the claim. So no reply may show it, except that to the claim itself.

function ClaimName.make(fence, label, id) return format(FENCE_FORMAT, fence) .. label .. id end

function ClaimName.id_of(claim) return sub(claim, string.find(claim, '\n', 1, true) + 1) end

-- A fence is the instant of the claim in microseconds.
function ClaimName.fence_of(claim) return tonumber(sub(claim, 1, FENCE_DIGITS), 16) end

function ClaimName.claimed_at(claim) return math.floor(ClaimName.fence_of(claim) / 1000) end

function ClaimName.is_at_most_once(claim) return sub(claim, FENCE_DIGITS + 1, FENCE_DIGITS + 1) == '!' end

function ClaimName.makes_dead_letters(claim) return sub(claim, FENCE_DIGITS + 1, FENCE_DIGITS + 1) == '~' end

function ClaimName.consumer_of(claim) return string.match(claim, '\t([^\n]*)') end
