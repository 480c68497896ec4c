/** The address of the tab, and the key that arrives in it. */

import { signal } from '@preact/signals'
import { hrefOf, keyIn, parseAddress, type Query } from '../text/address.ts'
import { storedSignal } from './stored-signal.ts'

export const key = storedSignal('key')
/** The key of a link that differs from the stored key. */
export const offeredKey = signal('')
export const address = signal(readAddress())

addEventListener('hashchange', () => {
  address.value = readAddress()
})

/** Moves a key out of the address. Otherwise a copied link or a shared screen would show it. */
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

/** Changes filters without a new entry in the history, so that Back does not undo each letter. */
export function setFilters(changes: Query): void {
  const { path, query } = address.value
  history.replaceState(null, '', hrefOf(path, { ...query, ...changes }))
  address.value = readAddress()
}
