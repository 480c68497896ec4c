/**
 * Implements `millrace copy`, which copies all queues of a stopped service to another store. That includes topics,
 * schedules and workflow runs, because they are stored as queues and messages too.
 *
 *   check ──▶ mark the target, and pause its queues ──▶ copy ──▶ compare ──▶ lift the pauses ──▶ clear the mark
 *
 * An interrupted copy can simply be run again, so it stores no progress. The second run checks that the target only has
 * messages of the source, and the import skips those.
 *
 *   side.ts        accesses one queue in one of the two stores
 *   checks.ts      rejects a source that is in use, and an unsuitable target
 *   mark.ts        marks the target while the copy is unfinished
 *   settings.ts    copies the settings and the pauses
 *   key-limits.ts  copies the limits of individual keys
 *   comparing.ts   compares the messages of both stores
 */

import type { Backend, ExportedMessage, ExportedQueue } from '../contract/driver/driver.ts'
import { COPY_MARK } from '../contract/reserved/copy-mark.ts'
import { REPORTS, topicOf } from '../contract/reserved/names.ts'
import { shellWord } from '../contract/text/safe-text.ts'
import { checkSecondStore, checkSource, checkStores, checkTarget } from './checks.ts'
import { Comparison, describe, type OnPage, withoutPromoted } from './comparing.ts'
import { copyKeyLimits, haveSameKeyLimits } from './key-limits.ts'
import { clearMark, setMark } from './mark.ts'
import { copySettings, duringCopy, haveSamePauses, haveSameSettings } from './settings.ts'
import { onSide, type Queues, type Side } from './side.ts'

export interface CopyProgress {
  readonly phase: 'checked' | 'copied' | 'compared'
  /**
   * The number of messages, across all queues, that this phase has processed. In the comparison, a message counts once
   * it was read from both stores.
   */
  readonly done: number
  readonly total: number
}

export interface CopyReport {
  readonly queues: readonly ({ readonly name: string } & ExportedQueue['counts'])[]
  /** For each kind of data that is not copied, the names of the queues that had some. */
  readonly leftBehind: Readonly<Record<'ephemeral' | 'outcomes' | 'history' | 'rates', readonly string[]>>
}

const START_AGAIN = 'If a process has used one of the stores, stop it. Then copy to an empty store'

/**
 * Copies all queues from `source` to `target`, and verifies the result. The source's queues are never changed. If the
 * source is in use, or the target has other messages, it rejects before anything is copied.
 */
export async function copyStore(
  source: Backend,
  target: Backend,
  onProgress: (progress: CopyProgress) => void,
): Promise<CopyReport> {
  /** Runs `work` for each queue in sequence, and reports the progress. */
  async function runPhase(
    phase: CopyProgress['phase'],
    queues: Queues,
    work: (from: Side, to: Side, queue: ExportedQueue, onPage: OnPage) => Promise<void>,
  ): Promise<void> {
    const total = [...queues.values()].reduce((sum, queue) => sum + lengthOf(queue), 0)
    let done = 0
    const onPage = (messages: number): void => {
      done += messages
      onProgress({ phase, done: Math.min(Math.floor(done), total), total })
    }
    for (const [name, queue] of queues)
      await onSide(source, name, (from) => onSide(target, name, (to) => work(from, to, queue, onPage)))
  }

  // The two outer drivers keep both stores connected for the whole copy. Opening them also rejects a backend that does
  // not support copying.
  return onSide(source, '', () =>
    onSide(target, '', async () => {
      const all = await readQueues(source)
      await checkStores(source, target, all)
      for (const [name, queue] of all) await onSide(source, name, (from) => checkSource(from, queue))
      const queues = new Map([...all].filter(([, { settings }]) => !settings.ephemeral))
      const present = await readQueues(target)
      await checkSecondStore(
        source,
        target,
        [...present.keys()].some((name) => all.has(name)),
      )
      await runPhase('checked', present, checkTarget)

      await setMark(target)
      // Copy the settings before the messages. Changing them afterwards would make the store re-sort all messages.
      for (const [name, queue] of queues) await onSide(target, name, (to) => copySettings(to, duringCopy(queue)))
      await runPhase('copied', queues, copyQueue)
      await runPhase('compared', queues, compareQueue)
      const late = [...(await readQueues(source)).keys()].find((name) => !all.has(name))
      if (late) throw new Error(`the source has gained the queue ${shellWord(late)} during the copy. ${START_AGAIN}`)
      for (const [name, queue] of queues) await onSide(target, name, (to) => finishQueue(to, queue))
      await clearMark(target)
      return reportOf(all, queues)
    }),
  )
}

async function readQueues(backend: Backend): Promise<Queues> {
  const stored = (await backend.exportNames?.()) ?? (await backend.queues())
  const names = stored
    .filter((name) => name !== COPY_MARK && !name.startsWith(REPORTS))
    .flatMap((name) => [topicOf(name) ?? name, name])
  const queues = new Map<string, ExportedQueue>()
  for (const name of new Set(names)) queues.set(name, await onSide(backend, name, (side) => side.read()))
  return queues
}

async function copyQueue(from: Side, to: Side, { fence }: ExportedQueue, onPage: OnPage): Promise<void> {
  await to.call((driver) => driver.importMessages({ messages: [], fence }))
  await copyKeyLimits(from, to)
  let previous: ExportedMessage | undefined
  const lastReady = new Map<number, string>()
  for await (const page of from.pages()) {
    const messages = await withoutPromoted(page, to)
    const previousId = previous?.state === page[0]?.state ? previous?.id : undefined
    const ready = page.filter(({ state }) => state === 'ready')
    const previousReadyIds = [...new Set(ready.flatMap(({ priority }) => lastReady.get(priority) ?? []))]
    await to.call((driver) => driver.importMessages({ messages, previousId, previousReadyIds, fence }))
    previous = page.at(-1)
    for (const { priority, id } of ready) lastReady.set(priority, id)
    onPage(page.length)
  }
}

async function compareQueue(from: Side, to: Side, before: ExportedQueue, onPage: OnPage): Promise<void> {
  const comparison = await Comparison.of(from, to, (messages) => onPage(messages / 2))
  const there = await comparison.survey(from, to)
  if (there.difference) fail(from, describe(there.difference, 'target'))
  const back = await comparison.survey(to, from)
  if (back.difference) fail(from, describe(back.difference, 'source'))
  const misplaced = await comparison.findMisplaced(there, back)
  if (misplaced !== undefined) fail(from, `message ${shellWord(misplaced)} has another position`)
  if (!(await haveSameKeyLimits(from, to))) fail(from, 'a key has other limits')
  const source = await from.read()
  if (source.fence !== before.fence || source.hasInbox) fail(from, 'a process has used the source meanwhile')
  checkSettings(from, source, before)
}

/**
 * Gives a queue of the target its final settings and pauses. After this, workers can claim from it, unless it is paused
 * in the source too.
 */
async function finishQueue(to: Side, source: ExportedQueue): Promise<void> {
  await copySettings(to, source)
  checkSettings(to, source, await to.read())
}

function checkSettings(side: Side, source: ExportedQueue, target: ExportedQueue): void {
  if (!haveSameSettings(source, target)) fail(side, 'it has other settings')
  if (!haveSamePauses(source, target)) fail(side, 'it has other pauses')
}

function fail({ name }: Side, problem: string): never {
  throw new Error(`the queue ${shellWord(name)} differs after the copy: ${problem}. ${START_AGAIN}`)
}

function lengthOf({ counts }: ExportedQueue): number {
  return counts.claimed + counts.delayed + counts.ready + counts.dead
}

function reportOf(all: Queues, copied: Queues): CopyReport {
  const namesOf = (has: (queue: ExportedQueue) => unknown): string[] =>
    [...copied].filter(([, queue]) => has(queue)).map(([name]) => name)
  return {
    queues: [...copied].filter(([name]) => topicOf(name) !== name).map(([name, { counts }]) => ({ name, ...counts })),
    leftBehind: {
      ephemeral: [...all.keys()].filter((name) => !copied.has(name)),
      outcomes: namesOf(({ handled, settings }) => handled > 0 && settings.retention?.maxOutcomes !== 0),
      history: namesOf(({ settings }) => settings.history),
      rates: namesOf(({ settings }) => settings.rate),
    },
  }
}
