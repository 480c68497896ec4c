/**
 * The diagnosis rule that reports `stuck` when a handler has shown no progress for much longer than other messages
 * take. `findings.ts` calls it.
 */
import type { Finding } from '../../contract/monitoring/finding.ts'
import { describeName } from '../../contract/text/safe-text.ts'
import { age, countIs, MINUTE_MS } from '../words.ts'
import { holdsUpBacklog, isolationAdvice } from './blocker.ts'
import { type Facts, isInUse, listedAmong, partsOf } from './facts.ts'
import { hungClaims } from './outage.ts'
import { limitByOthers } from './quiet-claims.ts'

export function stuck(facts: Facts): Finding | undefined {
  const { queue, now, stats } = facts
  const hung = hungClaims(facts)
  const [oldest, ...others] = hung
  if (!oldest) return undefined
  const { id, consumer, claimedAt, quietSince, progress, cursor } = oldest
  const quiet = progress || cursor ? `and its progress has not changed for ${age(quietSince, now)}` : 'without progress'
  const more = others.length > 0 ? ` ${countIs(others.length, 'other message')} stuck too.` : ''
  const isSure = now - quietSince >= limitByOthers(facts)
  const ifLong = isSure ? '' : ' If the work is just slow, add workers.'
  const forBacklog = holdsUpBacklog(hung, facts) ? isolationAdvice(hung, facts) + ifLong : ''
  const ifHung = isInUse('timeoutMs', facts) ? 'its time limit will end the call' : 'set a timeoutMs'
  return {
    code: 'stuck',
    severity: stats.oldestReadyAgeMs >= 15 * MINUTE_MS ? 'alarm' : isSure || stats.ready > 0 ? 'warning' : 'note',
    sentence: `Message ${describeName(id)} has been held by ${describeName(consumer)} for ${age(claimedAt, now)}, ${quiet}.${partsOf(oldest, facts)}${more}`,
    remedy: {
      text: `If its handler hangs, ${ifHung}.${forBacklog} To abort only this call, retry the message. That does not use an attempt.${more && listedAmong('claimed')}`,
      action: { verb: 'retry', queue, id, expect: { state: 'claimed', at: claimedAt } },
    },
  }
}
