/**
 * Cleans up the results of stages when nothing can use them any more: their claim has ended, and so has all user code that works on it.
 */

import type { HeldClaim } from '../claim/held-claim.ts'
import type { DeliveryHandle } from '../delivery/delivery.ts'
import { runCleanUp } from './clean-up.ts'

type Task = (owner: HeldClaim) => Promise<void>

const tasksOf = new WeakMap<HeldClaim, Task[]>()

/** Call it as soon as the result exists, because the stage may still drop it. */
export function cleanUpLater(
  delivery: DeliveryHandle<unknown>,
  cleanUp: () => unknown,
  timeoutMs: number | undefined,
): void {
  const { workload } = delivery.root
  workload.expectCleanUp()
  addTask(delivery.held, (owner) => runCleanUp(owner, cleanUp, timeoutMs, 'give-up').then(() => workload.onCleanedUp()))
}

/** `mapParts` keeps the payload of a part for the whole message, so the results in it must last as long as that. */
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

/** The newest result comes first, because it may depend on an earlier one, as a file does on its folder. */
async function runWhenUnused(owner: HeldClaim, tasks: Task[]): Promise<void> {
  await owner.whenOver()
  await owner.handlers.whenIdle()
  tasksOf.delete(owner)
  for (const task of tasks.reverse()) await task(owner)
}
