/**
 * Names the state in which a user has seen a message. The dashboard's page uses this file, so it imports only types.
 */
import type { ExpectedState } from '../contract/driver.js'

type Shown = { readonly state: string } & Partial<
  Readonly<Record<'dueAt' | 'claimedAt' | 'deadAt' | 'endedAt', number>>
>

/** Takes a listed message or an explanation. Returns `undefined` in a state that no retry changes. */
export function seenOf({ state, dueAt, claimedAt, deadAt, endedAt }: Shown): ExpectedState | undefined {
  if (state === 'delayed') return { state, at: dueAt }
  if (state === 'claimed') return { state, at: claimedAt }
  return state === 'dead' ? { state, at: deadAt ?? endedAt } : undefined
}
