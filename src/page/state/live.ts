/** Decides when the dashboard reads again, and when it may move rows. */

import { signal } from '@preact/signals'
import { serverNow } from './api.ts'

export const POLL_MS = 2000
/** A pointer that rests for so long aims at nothing. */
const AIM_MS = 6000

export const isPaused = signal(false)
export const isHidden = signal(document.hidden)
/** Counts the changes that this tab has made. After each, all views read again, also while updates are paused. */
export const changes = signal(0)
/** Counts the refusals of the server. After each, the dashboard checks its key. */
export const refusals = signal(0)
/** How many of the answers on the screen have failed to load. */
export const outages = signal(0)
/** How many of the answers on the screen are older than the store. */
export const staleAnswers = signal(0)
/** How many edits and long changes a reload would end. */
export const unfinished = signal(0)
/** True while the user is about to press a row, a link or a button. */
export const isAiming = signal(false)
/** Ticks while updates are live, so that `3 s ago` stays true. */
export const ticks = signal(0)
/** The present of a paused dashboard: when it was paused, or when it last read for a link or a change. */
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
