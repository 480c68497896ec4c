/**
 * A cancel reaches all user code, and work on a settled message first has its whole grace. No unfinished work counts as done.
 * The matrix crosses:
 *
 *   places.ts   where the code runs, by export
 *   code.ts     its form: an async function that rejects at its abort, ends quietly or hangs, an Observable or a generator
 *   cases.ts    the state of its message, the cancel, and the instant at which the code must be told
 */
import * as millrace from 'millrace'
import { expect, it, vi } from 'vitest'
import { onFakeClock } from '../../../support/fake-clock.ts'
import { CANCELS, isPlayed, play, STATES } from './cases.ts'
import type { Form } from './code.ts'
import { PLACES, type Place, WITHOUT_PLACE } from './places.ts'

it('has a place for each exported function', () => {
  const exported = Object.entries(millrace).filter(([, value]) => typeof value === 'function')
  const names = [...Object.keys(PLACES), ...WITHOUT_PLACE]
  // By value, because a deprecated name may stand for a covered function.
  const covered = new Set(exported.filter(([name]) => names.includes(name)).map(([, value]) => value))
  const missing = exported.filter(([, value]) => !covered.has(value) && !(value.prototype instanceof Error))
  expect(missing.map(([name]) => name)).toEqual([])
})

const rows = Object.entries(PLACES).flatMap(([exported, places]) =>
  places.flatMap((place) => {
    const title = [exported, place.name].filter(Boolean).join(', ')
    // The body of a loop may hold up a stop for as long as it likes.
    const forms = [
      ...(place.forms ?? ['an async function']),
      ...(place.isLoop ? [] : ['a function that hangs', 'a function that ends quietly']),
    ]
    return forms.map((form) => [form, title, place] as [Form, string, Place])
  }),
)

it.each(rows)('each cancel reaches %s in %s', async (form, _, place) => {
  const faults: string[] = []
  for (const [stateName, state] of Object.entries(STATES))
    await onFakeClock(async () => {
      // The cancels run side by side, each on its own store, because the steps of the clock are costly.
      const playing = Object.entries(CANCELS).map(async ([cancelName, cancel]) => {
        if (!isPlayed(place, form, state, cancel)) return
        for (const fault of await play(place, form, state, cancel)) faults.push(`${stateName}, ${cancelName}: ${fault}`)
      })
      await Promise.all(playing)
      if (vi.getTimerCount() > 0) faults.push(`${stateName}, some cancel: a timer is left`)
    })
  expect(faults).toEqual([])
})
