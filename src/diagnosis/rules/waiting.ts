/**
 * The diagnosis rules that report `failing` when messages wait for a service outage to end. `outageOfAll` applies when
 * every call of a handler or an operator fails, and `outageOfSome` when only some keys or messages are affected.
 * `findings.ts` calls both.
 */

import type { Finding } from '../../contract/monitoring/finding.ts'
import { describeName } from '../../contract/text/safe-text.ts'
import { looksLikeBug } from '../../engine/recovery/symptoms/stored-errors.ts'
import { cureOf, describeCause, describeOutage, describePlace, leadingWait, outageRemedy } from '../outage.ts'
import { trafficBetween } from '../trend.ts'
import { age, count, MINUTE_MS } from '../words.ts'
import { brokenWorker } from './broken-worker.ts'
import { type Facts, listOf, nameOf } from './facts.ts'
import { findMassFailure } from './mass-failure.ts'
import { findOutage, isStalledByOutage, presentWaits } from './outage.ts'

/** An outage that stalls a queue for this long becomes an alarm. A growing backlog becomes an alarm at the same age. */
const LONG_OUTAGE_MS = 5 * MINUTE_MS

export function outageOfAll(facts: Facts): Finding | undefined {
  const { queue, now, stats, trend } = facts
  const outage = findOutage(facts)
  if (!outage || findMassFailure(facts)) return undefined
  const isGrave = now - outage.since >= LONG_OUTAGE_MS && !trend?.finished && isStalledByOutage(facts)
  const isStored = 'place' in outage
  const storedKeys = facts.failingKeys?.isSample ? [] : facts.failingKeys?.items
  const example = isStored ? ` ${nameOf(outage)} ${describePlace(outage)}.` : ''
  return {
    code: 'failing',
    severity: isGrave ? 'alarm' : 'warning',
    sentence: `${describeOutage(outage, now)}${example} ${describeCause(outage)}`,
    remedy: isStored ? outageRemedy(queue, outage, stats, storedKeys) : { text: cureOf(outage) },
  }
}

/** Reports an outage of single keys or messages. It is only a note, because with many keys, some are always down. */
export function outageOfSome(facts: Facts): Finding | undefined {
  // A broken worker also makes healthy keys fail, so do not blame the keys in that case.
  if (outageOfAll(facts) || brokenWorker(facts)) return undefined
  const words = failingKeys(facts) ?? failingMessage(facts)
  return words && { code: 'failing', severity: 'note', ...words }
}

type Words = Pick<Finding, 'sentence' | 'remedy'>

function failingKeys({ queue, now, settings, failingKeys: list }: Facts): Words | undefined {
  const largest = list?.items.toSorted((one, other) => other.messages - one.messages)[0]
  if (!list || !largest) return undefined
  const names = listOf(
    list.items.map(({ key }) => key),
    list.count,
  )
  const ofAll = `${list.isSample ? 'At least ' : ''}${count(list.count, 'key')} fail: ${names}`
  const ofLargest = `Key ${describeName(largest.key)} has failed for ${age(largest.since, now)}`
  const waiting = `The queue keeps ${list.isSample ? 'at least ' : ''}${count(list.messages, 'message')} for ${list.count === 1 ? 'that key' : 'these keys'}`
  const sentences = list.count === 1 ? [ofLargest, waiting] : [ofAll, waiting, ofLargest]
  const text = looksLikeBug(largest.error)
    ? cureOf(largest)
    : 'Tell the owner of a failing key, such as the tenant. The messages of that key continue when the service that ' +
      'they call recovers.'
  return {
    sentence: [...sentences, describeCause(largest)].join('. '),
    remedy:
      list.count === 1 && settings.perKey
        ? {
            text: `${text} To test the service now, resume the key.`,
            action: { verb: 'resume', queue, key: largest.key, keepPause: true },
          }
        : { text },
  }
}

function failingMessage(facts: Facts): Words | undefined {
  const wait = leadingWait(presentWaits(facts).filter(({ key }) => key === undefined))
  return (
    wait && {
      sentence: `${nameOf(wait)} ${describePlace(wait)}, without using up attempts. ${describeCause(wait)}`,
      remedy: {
        text: looksLikeBug(wait.error) || !succeedsNow(facts) ? cureOf(wait) : 'Wait. Its service may be back already.',
        action: { verb: 'why', queue: facts.queue, id: wait.id },
      },
    }
  )
}

/**
 * Whether a message finished since the previous sample. The whole trend would still include successes from before a new
 * outage.
 */
function succeedsNow({ trend, stats }: Facts): boolean {
  const before = trend?.samples.at(-2)?.stats ?? stats
  return trafficBetween(before, stats).finished > 0
}
