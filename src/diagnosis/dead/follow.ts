/**
 * Finds the dead letters that `deadLetter({ to })` has moved out of a given queue or into it, for CLI subcommands such
 * as `dead` and `why`. This is expensive, because it reads all messages of every queue that holds such dead letters (a
 * "holder").
 */
import type { Backend } from '../../contract/driver/driver.ts'
import { type OpenQueue, openQueueOf } from '../../engine/store/open-queue.ts'
import { lettersIn, type RoutedLetter } from '../../queue/routed-letters.ts'
import type { Queue } from '../../queue.ts'
import { openQueue } from '../open.ts'
import { onDriver } from '../store/reader.ts'
import { beginsWithLetter, findHolders, isHolder, type LetterState, unlessForbidden } from './routed.ts'

export { asDeadLetter } from '../../queue/routed-letters.ts'

/**
 * A dead letter that `deadLetter({ to })` has moved to another queue, with the name of that queue and the name of that
 * queue's codec.
 */
export type HeldLetter = RoutedLetter & { readonly holder: string; readonly codec: string }

/** Lists the dead letters that `deadLetter({ to })` has moved out of the queue `name`, or into it. */
export async function* followLetters(
  backend: Backend,
  name: string,
  withoutPayloads: boolean,
): AsyncGenerator<HeldLetter, undefined> {
  for (const holder of await findHolders(backend)) {
    const { queue, settings } = await openQueue(backend, holder)
    try {
      for await (const letters of lettersIn(
        openQueueOf(queue) as OpenQueue<unknown>,
        holder === name ? undefined : name,
        { withoutPayloads },
      ))
        for (const letter of letters)
          if (letter.origin.queue !== holder) yield { ...letter, holder, codec: settings.codec }
    } finally {
      await queue.close()
    }
  }
}

/**
 * Returns the first dead letter from `followLetters` that `fits` accepts, skipping the failed rows of a message that an
 * operator such as `flatMapPayload` has split. `fits` sees payloads only if `readsPayloads` is set.
 */
export async function findMoved(
  backend: Backend,
  name: string,
  fits: (letter: HeldLetter) => boolean,
  { readsPayloads = false } = {},
): Promise<HeldLetter | undefined> {
  for await (const letter of followLetters(backend, name, !readsPayloads)) {
    if (letter.origin.part !== undefined || !fits(letter)) continue
    const whole = await onDriver(backend, letter.holder, (driver) => driver.inspect(letter.id, { isBrief: true }))
    return { ...letter, bytes: whole?.bytes ?? letter.bytes }
  }
  return undefined
}

/**
 * Finds a dead letter that `deadLetter({ to })` has moved into `queue`, by its current id or its original id. Reads no
 * other queue, and skips the failed rows of a message that an operator such as `flatMapPayload` has split.
 */
export async function findHeld(queue: Queue, id: string): Promise<RoutedLetter | undefined> {
  const holder = openQueueOf(queue) as OpenQueue<unknown>
  if (!(await unlessForbidden(holder.call(isHolder)))) return undefined
  const fits = ({ origin, id: heldId }: RoutedLetter) =>
    origin.queue !== queue.name && origin.part === undefined && (id === heldId || id === origin.id)
  for await (const letters of lettersIn(holder)) {
    const letter = letters.find(fits)
    if (letter) return letter
  }
  return undefined
}

/** Whether the first messages in any of these states include a dead letter that `deadLetter({ to })` has moved here. */
export async function beginsWithLetters(queue: Queue, states: readonly LetterState[]): Promise<boolean> {
  const holder = openQueueOf(queue) as OpenQueue<unknown>
  for (const state of states) if (await holder.call((driver) => beginsWithLetter(driver, state))) return true
  return false
}
