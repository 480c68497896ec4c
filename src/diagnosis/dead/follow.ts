/**
 * Reads the routed letters that concern one queue, for the command. That reads each holder of the store in full.
 */
import type { Backend } from '../../contract/driver/driver.ts'
import { type OpenQueue, openQueueOf } from '../../engine/store/open-queue.ts'
import { lettersIn, type RoutedLetter } from '../../queue/routed-letters.ts'
import type { Queue } from '../../queue.ts'
import { openQueue } from '../open.ts'
import { onDriver } from '../store/reader.ts'
import { beginsWithLetter, findHolders, isHolder, type LetterState, unlessForbidden } from './routed.ts'

export { asDeadLetter } from '../../queue/routed-letters.ts'

/** `codec` is the name of the holder's codec. */
export type HeldLetter = RoutedLetter & { readonly holder: string; readonly codec: string }

/** Lists the letters whose home or whose holder is the queue `name`. */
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

/** Finds the first of those letters that fits, and that is a whole message. `fits` gets a payload only if it `readsPayloads`. */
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

/** Finds a whole message among the letters that `queue` holds, by either of its ids. Reads no other queue. */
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

/** Says whether the first messages of one of these states include a routed letter. */
export async function beginsWithLetters(queue: Queue, states: readonly LetterState[]): Promise<boolean> {
  const holder = openQueueOf(queue) as OpenQueue<unknown>
  for (const state of states) if (await holder.call((driver) => beginsWithLetter(driver, state))) return true
  return false
}
