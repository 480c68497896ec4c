/**
 * A handler takes far too long, and shows no progress: `stuck`.
 */
import type { Finding } from '../../contract/finding.js'
import { describeName } from '../../contract/safe-text.js'
import { age, countIs, MINUTE_MS } from '../words.js'
import { type Facts, FEW, partsOf } from './facts.js'

/** A claim is stuck when it is so many times as old as the others, and older than `MIN_MS`. */
const FACTOR = 10
const MIN_MS = 15_000

export function stuck(facts: Facts): Finding | undefined {
  const { queue, now, stats, claims } = facts
  const [comparedMs, aloneMs] = [FACTOR * usualMs(facts), limitWithoutMeasure(facts)]
  const limitMs = Math.max(MIN_MS, Math.min(comparedMs, aloneMs))
  const [oldest, ...others] = claims.filter(
    ({ quietSince, waitsUntil = quietSince }) => now - Math.max(quietSince, waitsUntil) >= limitMs,
  )
  if (!oldest) return undefined
  const { id, consumer, claimedAt, quietSince, progress, cursor } = oldest
  const quiet = progress || cursor ? `and its progress has not changed for ${age(quietSince, now)}` : 'without progress'
  const more = others.length > 0 ? ` ${countIs(others.length, 'other message')} stuck too.` : ''
  const isSure = now - quietSince >= comparedMs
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

/** How long other messages take. By Little's law, that is the number at work divided by the rate of their ends. */
function usualMs({ now, trend, medianClaimedAt = -Infinity }: Facts): number {
  const meanMs = trend && trend.finished >= FEW ? (1_000 * trend.lanes * trend.seconds) / trend.finished : Infinity
  return Math.min(meanMs, now - medianClaimedAt)
}

/** When all lanes hang, or the queue is quiet, no other message gives a measure. */
function limitWithoutMeasure({ stats, trend }: Facts): number {
  if (!trend || trend.finished >= FEW) return Infinity
  return stats.ready > 0 && trend.finished === 0 ? MINUTE_MS : 5 * MINUTE_MS
}
