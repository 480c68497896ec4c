/**
 * Schedules the user's `cleanUp` for a result that an operator such as `mapPayload` has produced, for example a
 * temporary file. The clean-up runs when nothing can use the result any more: the message's claim has ended, and so has
 * all user code that works on that message.
 */

import type { HeldClaim } from '../claim/held-claim.ts'
import type { DeliveryHandle } from '../delivery/delivery.ts'
import { runCleanUp } from './clean-up.ts'

type Task = (owner: HeldClaim) => Promise<void>

const tasksOf = new WeakMap<HeldClaim, Task[]>()

/**
 * Registers the user's `cleanUp` for a result of an operator such as `mapPayload`. Call it as soon as the result
 * exists, so that the clean-up also runs if the result is never emitted.
 */
export function cleanUpLater(
  delivery: DeliveryHandle<unknown>,
  cleanUp: () => unknown,
  timeoutMs: number | undefined,
): void {
  const { workload } = delivery.root
  workload.expectCleanUp()
  addTask(delivery.held, (owner) => runCleanUp(owner, cleanUp, timeoutMs, 'give-up').then(() => workload.onCleanedUp()))
}

/**
 * Postpones the pending clean-ups of one part of a `mapParts` message until the whole message has ended. `mapParts`
 * emits the part's result with that message, so the result must stay usable until then.
 */
export function keepResults(part: HeldClaim, whole: HeldClaim): void {
  if (part === whole || !part.parent) return
  keepResults(part.parent, whole)
  const tasks = tasksOf.get(part)
  if (tasks) for (const task of tasks.splice(0)) addTask(whole, task)
}

function addTask(owner: HeldClaim, task: Task): void {
  const tasks = tasksOf.get(owner) ?? []
  if (!tasksOf.has(owner)) void runWhenUnused(owner, tasks)
  tasksOf.set(owner, tasks)
  tasks.push(task)
}

/**
 * Runs the clean-ups when the claim and its handlers have ended. The newest result goes first, because it may depend on
 * an earlier one, as a file depends on its folder.
 */
async function runWhenUnused(owner: HeldClaim, tasks: Task[]): Promise<void> {
  await owner.whenOver()
  await owner.handlers.whenIdle()
  tasksOf.delete(owner)
  for (const task of tasks.reverse()) await task(owner)
}
