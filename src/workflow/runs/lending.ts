/**
 * Prevents a deadlock in which a parent run waits for a child run, while holding the concurrency slot that the child
 * needs. The parent then *steps aside*: it gives up its slot (called its *place* in the code). `handler.ts` calls this
 * file each time it has processed a message for an open run that is subject to the workflow's limits.
 *
 * With `whenWaiting: 'keep'`, a run steps aside only if it is waiting for a run that needs its slot, and no unrelated
 * run may take the slot in between. Runs get slots in the order of their *tickets*, which are messages in a second
 * queue. So the slot is passed on by reordering tickets:
 *
 * 1. One ack moves the child's ticket before all others, and gives up the parent's ticket.
 * 2. When the child ends, it frees its slot through a message to the parent, which the parent receives after the
 *    child's result (`leavePlace`).
 * 3. So before the slot is free, the parent has moved its next child's ticket to the front, or a new ticket of its own.
 *
 * A child is an *heir* if it has the parent's key, or if no per-key limit applies to the parent. While an heir holds
 * the slot, the same runs have to wait as before. If the slot goes to any other run, a new run with the parent's key
 * could begin. To prevent that, the parent immediately enqueues a new ticket.
 */
import type { Activation } from '../activation/activation.ts'
import { unreported } from '../steps/checks.ts'
import { CHILDREN_WATCHED } from '../stored/limits.ts'
import type { RunRecord } from '../stored/record.ts'
import { oldestRange, type Step } from '../stored/step.ts'
import { passedPlaceMessage } from '../turns.ts'
import { type FoundRun, findHeldRun, holdsBack } from './deadlock.ts'
import { isUnderWay, leavePlace, queueUp } from './places.ts'

/** The maximum delay before a run that has started children first searches for a deadlock. */
const FIRST_CHECK_MS = 1_000
/** Children are read in small batches, because each record can be as large as a megabyte. */
const CHILDREN_PER_READ = 10
const CHILDREN_SEARCHED = 1_000

/**
 * Gives up or passes on the run's concurrency slot if necessary. Call it after processing each message of a run that is
 * subject to the workflow's limits. With `isThorough`, it searches more children, and also looks for indirect
 * deadlocks.
 */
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

/**
 * Finds a child run that needs this run's concurrency slot. Also returns a child that could take over the slot
 * (`isHeir`), but has given up its own slot because one of its descendants needs it.
 */
async function findHeldChild(activation: Activation, max: number): Promise<FoundRun | undefined> {
  const freeKeys = new Set<string | undefined>()
  let hasLent = false
  for await (const child of childrenOf(activation, max)) {
    const { record } = child
    const isItsHeir = isHeir(activation, record)
    if (isItsHeir && isAside(record)) return child
    // A child that cannot simply take over the parent's slot, because it has another key, gets the slot only if no
    // earlier child is active. After lending to such a child, the parent queues for a slot again. Without this rule, it
    // would get every slot that becomes free, and pass each to its own children.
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

/**
 * Decides who gets a lent concurrency slot next: one of the run's children, or the run itself. Call it for a run that
 * has given up its slot for a child, and is not queued for a new one.
 */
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

/**
 * Moves a run to the front of the line for a concurrency slot. A run that was already moved keeps its position, because
 * otherwise parents could push each other's children back for ever.
 */
async function putFirst(activation: Activation, { id, record }: FoundRun): Promise<void> {
  const { queue } = activation.host.turns
  const message = passedPlaceMessage(id, record)
  const stored = await queue.request((driver) => driver.inspect(message.id), { signal: activation.context.signal })
  if (stored?.state === 'ready' && stored.priority > message.priority)
    activation.carry({ queue: queue.name, message: { ...message, ifExists: 'replace' } })
}

/** Yields the run's open children that belong to the same workflow, from among the `max` oldest of each step. */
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

/** Whether the run's slot counts towards a per-key concurrency limit. */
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
