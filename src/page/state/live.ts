/**
 * The signals that control the dashboard's live updates: when views poll or reload, and when rows may be reordered.
 * `use-answer.ts` and the top bar read them.
 */

import { signal } from '@preact/signals'
import { serverNow } from './api.ts'

export const POLL_MS = 2000
/**
 * Table rows keep their order while the user seems about to click one. Once the pointer has rested for this long, the
 * rows may be reordered again.
 */
const AIM_MS = 6000

export const isPaused = signal(false)
export const isHidden = signal(document.hidden)
/**
 * Incremented by `readAgain()`: after each write from this tab, and by buttons such as "Try again". All views then
 * reload, even while live updates are paused.
 */
export const changes = signal(0)
/**
 * Incremented when the server answers a view's request for data with 401 or 403. The dashboard then rechecks its access
 * key.
 */
export const refusals = signal(0)
/** How many of the requests behind the current view are failing because of an outage. */
export const outages = signal(0)
/** How many of the responses on screen are marked as out of date. */
export const staleAnswers = signal(0)
/** How many unsaved edits and running bulk actions a page reload would lose. */
export const unfinished = signal(0)
/**
 * `true` while the pointer or the keyboard focus has recently moved onto a row, a link or a button. Rows keep their
 * order meanwhile.
 */
export const isAiming = signal(false)
/** Incremented every second while updates are live, so that times such as `3 s ago` re-render. */
export const ticks = signal(0)
/** The time that counts as "now" while updates are paused: the start of the pause, or the last reload since. */
export const pausedAt = signal(0)

export function togglePause(): void {
  pausedAt.value = serverNow()
  isPaused.value = !isPaused.value
}

export function readAgain(): void {
  isAiming.value = false
  changes.value++
}

let aimTimer: number | undefined

function aimAt(target: EventTarget | null): void {
  clearTimeout(aimTimer)
  isAiming.value = target instanceof Element && target.closest('main :is(tbody, li, a, button)') !== null
  if (isAiming.value) aimTimer = window.setTimeout(() => aimAt(null), AIM_MS)
}

addEventListener('pointermove', ({ target }) => aimAt(target))
addEventListener('keyup', ({ key, target }) => key === 'Tab' && aimAt(target))
addEventListener('beforeunload', (event) => unfinished.value > 0 && event.preventDefault())
addEventListener('hashchange', () => aimAt(null))
document.documentElement.addEventListener('pointerleave', () => aimAt(null))
document.addEventListener('visibilitychange', () => {
  isHidden.value = document.hidden
})
setInterval(() => isPaused.value || isHidden.value || ticks.value++, 1000)
