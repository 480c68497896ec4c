/** Tracks the current view in the URL fragment, and stores the access key that a `#key=` link contains. */

import { signal } from '@preact/signals'
import { hrefOf, keyIn, parseAddress, type Query } from '../text/address.ts'
import { storedSignal } from './stored-signal.ts'

export const key = storedSignal('key')
/** A key from a link that differs from the stored key. `api.ts` stores it if the server accepts it. */
export const offeredKey = signal('')
export const address = signal(readAddress())

addEventListener('hashchange', () => {
  address.value = readAddress()
})

/**
 * Parses the URL fragment. It first removes an access key from the URL, so that a copied link or a shared screen does
 * not reveal it.
 */
function readAddress() {
  const found = keyIn(location.hash)
  if (found !== undefined) {
    if (key.value === '') key.value = found
    else if (key.value !== found) offeredKey.value = found
    history.replaceState(null, '', '#/')
  }
  return parseAddress(location.hash)
}

export function forgetKey(): void {
  key.value = ''
}

export function goTo(href: string): void {
  location.hash = href
}

/** Updates the filters in the URL without adding a history entry, so that Back does not undo each keystroke. */
export function setFilters(changes: Query): void {
  const { path, query } = address.value
  history.replaceState(null, '', hrefOf(path, { ...query, ...changes }))
  address.value = readAddress()
}
