/** The routed letters, the receipt and the aged keys that a release has left in `live/children/fill-letters.js`. */
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { drainPayloads } from '../../../../conformance/steps.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { OWN } from '../live/children/fill-letters.js'

export function testLetters(written: Written, kind: Kind, release: string): void {
  async function open(name: string) {
    const store = await written(`${release}-letters`, kind)
    const backend = store.backend()
    const from = new Queue(`${name}-refused`, { backend: name === 'near' ? backend : store.backend() })
    return { home: new Queue(name, { backend }), from }
  }

  it.each(['near', 'far'])('a letter that has moved %s is dead, and returns whole', async (name) => {
    const { home, from } = await open(name)
    expect(await home.get('a')).toMatchObject({ state: 'dead', reason: 'Error: no funds', movedTo: from.name })
    expect(await home.deadLetters.requeueAll({ from })).toEqual({ requeued: 1, left: [] })
    const delivery = await home.receive()
    expect(delivery).toMatchObject({ ...OWN, id: 'a', payload: 25, attempt: 1 })
    await delivery.ack()
  })

  it('a letter with a receipt is deleted, and does not return again', async () => {
    const { home, from } = await open('half')
    expect(await from.size()).toBe(1)
    expect(await home.deadLetters.requeueAll({ from })).toEqual({ requeued: 0, left: [] })
    expect([await from.size(), await home.size()]).toEqual([0, 0])
  })

  it('keys take turns, and each gives its most urgent message first', async () => {
    const { home } = await open('aged-keys')
    expect(await drainPayloads(home)).toEqual(['b3', 'a4', 'b4', 'a5'])
  })
}
