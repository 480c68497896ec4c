/**
 * Sets and clears the mark of an unfinished copy, and finds out whether two URLs name one store.
 *
 *   no mark ──▶ probe ──▶ no mark ──▶ mark ──▶ no mark
 *
 * The probe is the mark's queue without its pause. It means nothing to a reader, because a kill can leave it in the source.
 */

import type { Backend } from '../contract/driver/driver.ts'
import { COPY_MARK } from '../contract/reserved/copy-mark.ts'
import { newSecret } from '../contract/runtime/secret.ts'
import { onSide } from './side.ts'

export async function isMarked(backend: Backend): Promise<boolean> {
  return (await onSide(backend, COPY_MARK, (side) => side.read())).paused
}

export function setMark(target: Backend): Promise<void> {
  return onSide(target, COPY_MARK, async (to) => {
    await to.call((driver) => driver.settings({ codec: 'json' }))
    await to.call((driver) => driver.pause())
  })
}

export async function clearMark(target: Backend): Promise<void> {
  await onSide(target, COPY_MARK, (to) => to.call((driver) => driver.remove()))
}

/** Writes to the target, and looks for that in the source. No address tells, because a host has many names and may have a proxy. */
export async function isSameStore(source: Backend, target: Backend): Promise<boolean> {
  const codec = newSecret()
  await clearMark(target)
  await onSide(target, COPY_MARK, (to) => to.call((driver) => driver.settings({ codec })))
  const { settings } = await onSide(source, COPY_MARK, (from) => from.read())
  await clearMark(target)
  return settings.codec === codec
}
