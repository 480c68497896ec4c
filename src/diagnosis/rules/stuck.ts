/**
 * A handler takes far too long, and shows no progress: `stuck`.
 */
import type { Finding } from '../../contract/finding.js'
import { describeName } from '../../contract/safe-text.js'
import { age, countIs, MINUTE_MS } from '../words.js'
import { type Facts, partsOf } from './facts.js'
import { isBehindOutage } from './outage.js'
import { limitByOthers, quietClaims } from './quiet-claims.js'

export function stuck(facts: Facts): Finding | undefined {
  const { queue, now, stats } = facts
  const [oldest, ...others] = quietClaims(facts).filter((claim) => !isBehindOutage(facts, claim))
  if (!oldest) return undefined
  const { id, consumer, claimedAt, quietSince, progress, cursor } = oldest
  const quiet = progress || cursor ? `and its progress has not changed for ${age(quietSince, now)}` : 'without progress'
  const more = others.length > 0 ? ` ${countIs(others.length, 'other message')} stuck too.` : ''
  const isSure = now - quietSince >= limitByOthers(facts)
  return {
    code: 'stuck',
    severity: stats.oldestReadyAgeMs >= 15 * MINUTE_MS ? 'alarm' : isSure || stats.ready > 0 ? 'warning' : 'note',
    sentence: `Message ${describeName(id)} has been with ${describeName(consumer)} for ${age(claimedAt, now)}, ${quiet}.${partsOf(oldest)}${more}`,
    remedy: {
      text: 'If its handler hangs, retry the message. That aborts the handler, and counts no attempt.',
      action: { verb: 'retry', queue, id },
    },
  }
}
