/** The round of keys that a release has left in `writeRound` of `live/writing.release.test.ts`. */
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { drainPayloads } from '../../../../conformance/steps.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'

export function testRound(written: Written, kind: Kind, release: string): void {
  it('a key that has had its turn does not join the round again', async () => {
    const store = await written(`${release}-round`, kind)
    const queue = new Queue('round', { backend: store.backend() })
    await queue.enqueue('a0', { key: 'a', priority: 0 })
    await queue.enqueue('d1', { key: 'd', priority: 1 })
    expect(await drainPayloads(queue)).toEqual(['b5', 'd1', 'c5', 'a0', 'a5'])
  })
}
