/** The log of a message lets a diagnosis follow an outage, and any worker obeys its remedy. */
import { expect, it } from 'vitest'
import { duringOutage, MINUTE, PLACES } from '../../support/diagnosis/outage-scene.ts'
import { pass } from '../../support/fake-clock.ts'
import { untilAborted } from '../../support/stages/calls.ts'

it('a file that goes on after an outage has no finding', () =>
  duringOutage(PLACES['lane, as parts'], async ({ queue, service }) => {
    await pass(MINUTE)
    service.call = () => pass(500)
    await pass(2 * MINUTE)
    expect(await queue.diagnose()).toEqual([])
  }))

it('a file that waits in its lanes again after a retry still shows the outage', () =>
  duringOutage(PLACES['lane, as parts'], async ({ queue }) => {
    await pass(MINUTE)
    await queue.retry('m0')
    await pass(MINUTE)
    expect(await queue.diagnose()).toMatchObject([{ sentence: expect.stringContaining('waits in a concurrency slot') }])
  }))

it('a service that hangs shows as an outage while the next calls hang', () =>
  duringOutage({ messages: 40, call: untilAborted, step: { timeoutMs: 2 * MINUTE } }, async ({ queue }) => {
    await pass(5.9 * MINUTE)
    expect(await queue.diagnose()).toMatchObject([{ code: 'failing' }])
  }))
