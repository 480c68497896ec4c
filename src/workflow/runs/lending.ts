/**
 * Decides whether a run that only waits steps aside. With `whenWaiting: 'keep'` it does so only for a run that it waits for, and
 * that its own place holds back. No new run may get the place meanwhile, so the tickets pass it on:
 *
 *   1. One ack puts the ticket of the child before all others, and gives up the ticket of the parent.
 *   2. The child ends. It frees its place by a message to the parent, which stands behind its report (`leavePlace`).
 *   3. So the parent has put the ticket of its next child first, or a new ticket of its own, before the place is free.
 *
 * Such a child is an *heir*: its place keeps the same runs out as that of its parent. A parent that steps aside for any other run
 * queues again at once, and then its ticket keeps the new runs of its key out.
 */
import type { Activation } from '../activation/activation.ts'
import { unreported } from '../steps/checks.ts'
import { CHILDREN_WATCHED } from '../stored/limits.ts'
import type { RunRecord } from '../stored/record.ts'
import { oldestRange, type Step } from '../stored/step.ts'
import { passedPlaceMessage } from '../turns.ts'
import { type FoundRun, findHeldRun, holdsBack } from './deadlock.ts'
import { isUnderWay, leavePlace, queueUp } from './places.ts'

/** When a run with a place first searches for a circle of waits. */
const FIRST_CHECK_MS = 1_000
/** A record may have a megabyte. */
const CHILDREN_PER_READ = 10
const CHILDREN_SEARCHED = 1_000

/** Call it at the end of each activation of a run that takes turns. With `isThorough` it searches beyond the oldest children. */
export async function passPlaceOn(activation: Activation, isThorough: boolean): Promise<void> {
  const { record, host, openSteps, sentTo } = activation
  const children = openSteps.filter(hasChildren)
  if (!record.turn?.hasPlace) {
    if (isAside(record) && host.whenWaiting === 'keep') await chooseNextHolder(activation)
    return
  }
  if (children.some(({ queue }) => sentTo.has(queue)) && Number(record.timers.check?.pauseMs) > FIRST_CHECK_MS)
    activation.setTimer('check', FIRST_CHECK_MS)
  const isBusy = record.timers.replay || openSteps.some(({ kind }) => kind === 'do' || kind === 'queue')
  if (isBusy || openSteps.length === 0) return
  if (host.whenWaiting === 'free') leavePlace(activation, true)
  else if (children.length > 0) await stepAsideIfNeeded(activation, isThorough)
}

async function stepAsideIfNeeded(activation: Activation, isThorough: boolean): Promise<void> {
  const { turns } = activation.host
  await turns.queue.refreshSettings(activation.context.signal)
  if (!turns.hasPlaceLimit) return
  const child = await findHeldChild(activation, isThorough ? CHILDREN_SEARCHED : CHILDREN_WATCHED)
  if (child) return stepAsideFor(activation, child, !isHeir(activation, child.record))
  const other = isThorough && (await findHeldRun(activation))
  if (other) await stepAsideFor(activation, other, guardsKey(activation))
}

/** Also finds an heir that has stepped aside, because a run below that heir needs a place. */
async function findHeldChild(activation: Activation, max: number): Promise<FoundRun | undefined> {
  const freeKeys = new Set<string | undefined>()
  let hasLent = false
  for await (const child of childrenOf(activation, max)) {
    const { record } = child
    const isItsHeir = isHeir(activation, record)
    if (isItsHeir && isAside(record)) return child
    // Otherwise a parent that queues again would get each place that falls free, and pass it on to its own children.
    const mayLend = isItsHeir || !hasLent
    if (mayLend && waitsForPlace(record) && !freeKeys.has(record.key)) {
      if (await holdsBack(activation, record)) return child
      freeKeys.add(record.key)
    }
    hasLent ||= isUnderWay(record) && !(activation.wasCheckDue && mayWaitForSibling(record))
  }
  return undefined
}

async function stepAsideFor(activation: Activation, held: FoundRun, mustQueue: boolean): Promise<void> {
  const { key } = activation.record
  if (!isAside(held.record)) await putFirst(activation, held)
  leavePlace(activation, true)
  if (mustQueue) queueUp(activation, 0)
  if (held.isInCircle && held.record.key === key && guardsKey(activation))
    activation.warn('place-lent', { run: activation.run, other: held.id, key })
}

/** For a run that has stepped aside, and has no ticket. */
async function chooseNextHolder(activation: Activation): Promise<void> {
  const { host, openSteps, context } = activation
  await host.turns.queue.refreshSettings(context.signal)
  let next: FoundRun | undefined
  for await (const child of childrenOf(activation, CHILDREN_WATCHED)) {
    if (!isHeir(activation, child.record)) continue
    if (isUnderWay(child.record)) return
    if (waitsForPlace(child.record)) next ??= child
  }
  if (next) return putFirst(activation, next)
  const mayHaveDescendants = openSteps.some((step) => hasChildren(step) && step.queue !== host.records.name)
  if (guardsKey(activation) || !mayHaveDescendants) queueUp(activation, 0)
}

/** A ticket that is first already keeps its position. Otherwise parents could push each other's children back for ever. */
async function putFirst(activation: Activation, { id, record }: FoundRun): Promise<void> {
  const { queue } = activation.host.turns
  const message = passedPlaceMessage(id, record)
  const stored = await queue.request((driver) => driver.inspect(message.id), { signal: activation.context.signal })
  if (stored?.state === 'ready' && stored.priority > message.priority)
    activation.carry({ queue: queue.name, message: { ...message, ifExists: 'replace' } })
}

/** Yields the open children in the run's own workflow, among the `max` oldest of each step. */
async function* childrenOf(activation: Activation, max: number): AsyncGenerator<FoundRun, undefined> {
  const { openSteps, host } = activation
  for (const step of openSteps.filter((each) => hasChildren(each) && each.queue === host.records.name)) {
    const open = await unreported(activation, step, ...oldestRange(step, max))
    for (let at = 0; at < open.length; at += CHILDREN_PER_READ) {
      const ids = open.slice(at, at + CHILDREN_PER_READ).map(({ id }) => id)
      for (const [index, record] of (await activation.read<RunRecord>(ids)).entries())
        if (record && !record.end) yield { id: ids[index] as string, record }
    }
  }
}

function isHeir(activation: Activation, child: RunRecord): boolean {
  return child.key === activation.record.key || !guardsKey(activation)
}

/** Whether the place of the run counts for a limit of its key. */
function guardsKey({ record, host }: Activation): boolean {
  return record.key !== undefined && host.turns.hasKeyLimit
}

function isAside({ turn }: RunRecord): boolean {
  return turn?.isUnderWay === true && turn.ticket === undefined
}

function mayWaitForSibling({ steps }: RunRecord): boolean {
  return steps.some(({ valueName, until }) => valueName !== undefined && until === undefined)
}

function waitsForPlace({ turn, beginsAt }: RunRecord): boolean {
  return turn?.ticket !== undefined && !turn.hasPlace && beginsAt === undefined
}

function hasChildren({ kind }: Step): boolean {
  return kind === 'workflow'
}
