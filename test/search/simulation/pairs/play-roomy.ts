/** A limit that the load never comes near must not change the pace. So this file compares a play with and without that limit. */

import { Random } from '../../../support/random.ts'
import type { Violation } from '../../workload/checker/check.ts'
import { SECOND } from '../units.ts'
import type { Consumer } from './consumers.ts'
import { endOf, RUN_LENGTH, type Trouble } from './facts.ts'
import { Play } from './play.ts'
import { ROOMY } from './roomy.ts'
import type { Row, Setting } from './settings.ts'

const HEALTHY_MESSAGES = 20
const TOLERANCE_MS = SECOND

/** Many limits share one play without a limit. */
const usualWaits = new Map<string, number>()

export async function playRoomy(
  setting: Setting,
  consumer: Consumer,
  trouble: Trouble,
  seed: number,
): Promise<Violation[]> {
  const options = ROOMY[setting]?.(new Random(1_000 * seed + Object.keys(ROOMY).indexOf(setting))) ?? {}
  const hasKeys = options.perKey !== undefined
  const longestWaitUnder = async (options: Row['options']): Promise<number> => {
    const entryOf = (n: number) => (hasKeys ? { key: `tenant ${n % 3}` } : {})
    const row = { options, backlog: RUN_LENGTH + HEALTHY_MESSAGES, entryOf, meaning() {} }
    const play = new Play(row, consumer, trouble, seed)
    await play.run({})
    return Math.max(...play.messages.slice(RUN_LENGTH).map((each) => endOf(each) - each.sentAt))
  }
  const name = [hasKeys, consumer, trouble, seed].join()
  const usualMs = usualWaits.get(name) ?? (await longestWaitUnder(hasKeys ? { perKey: {} } : {}))
  usualWaits.set(name, usualMs)
  const ms = await longestWaitUnder(options)
  if (ms <= usualMs + TOLERANCE_MS && Number.isFinite(usualMs)) return []
  const detail = `a healthy message waited ${ms} ms under ${JSON.stringify(options)}, and ${usualMs} ms without`
  return [{ rule: 'a roomy limit does not change the pace', detail }]
}
