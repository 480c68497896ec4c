/** The starts of a `rate` that a release has left in `writeRates` of `live/writing.release.test.ts`. */
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { drainPayloads } from '../../../../conformance/steps.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'

export function testRates(written: Written, kind: Kind, release: string): void {
  it('a rate still counts the starts', async () => {
    const backend = (await written(`${release}-rates`, kind)).backend()
    for (const name of ['queue-rate', 'key-rate']) {
      const queue = new Queue(name, { backend })
      expect(await drainPayloads(queue), name).toEqual([101, 102])
      expect(await queue.stats(), name).toMatchObject({ ready: 2 })
    }
  })
}
