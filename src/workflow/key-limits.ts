/**
 * Implements `workflow.setKeyLimits()`, `keyLimits()` and `listKeyLimits()`. A workflow enforces its limits through a
 * second queue, in which each run must get a message claimed before it can work (see `turns.ts`). So these functions
 * delegate to the key limits of that queue.
 */
import type { KeyLimits, KeyLimitsEntry } from '../contract/driver/driver.ts'
import { InvalidOptionError } from '../contract/errors/errors.ts'
import { name } from '../contract/validation/check-options.ts'
import * as ofQueue from '../queue/key-limits.ts'
import { isMarked, type Turns } from './turns.ts'

const NO_LIMITS =
  'the workflow has no per-key limit for setKeyLimits() to override. First set perKey.concurrency, or a rate with perKey: true, by calling configure()'

export async function setKeyLimits(turns: Turns, key: string, given: KeyLimits | null): Promise<void> {
  name(key, 'key')
  const limits = ofQueue.checkKeyLimits(given)
  if (await openTickets(turns)) return ofQueue.setKeyLimits(turns.queue, key, limits)
  if (limits) throw new InvalidOptionError('limits', limits, 'null', NO_LIMITS)
}

export async function keyLimits(turns: Turns, key: string): Promise<KeyLimits | undefined> {
  name(key, 'key')
  return (await openTickets(turns)) ? ofQueue.keyLimits(turns.queue, key) : undefined
}

export async function* listKeyLimits(turns: Turns): AsyncGenerator<KeyLimitsEntry, undefined> {
  if (await openTickets(turns)) yield* ofQueue.listKeyLimits(turns.queue)
}

/**
 * Opens the second queue with which a workflow enforces its limits, or resolves to `false` if the workflow does not use
 * one. Reads the stored settings, because another process may just have set the workflow's first limit.
 */
async function openTickets(turns: Turns): Promise<boolean> {
  const isOn = turns.isOn || isMarked(await turns.records.queue.call((driver) => driver.settings({})))
  if (isOn) await turns.open()
  return isOn
}
