/** The starts of a `rate` that a release has left in `writeRates` of `live/writing.release.test.ts`. */
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { drainPayloads } from '../../../../conformance/steps.ts'
import { startStores } from '../../../support/releases/stores/stores.ts'
import { runStoresOf, WITH_RATES_IN_SQL } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'

ignoreStalls()

const { written } = await startStores({ withPostgres: true })

it.each(runStoresOf(WITH_RATES_IN_SQL))('on %s, a rate still counts the starts under %s', async (kind, release) => {
  const backend = (await written(`${release}-rates`, kind)).backend()
  for (const name of ['queue-rate', 'key-rate']) {
    const queue = new Queue(name, { backend })
    expect(await drainPayloads(queue), name).toEqual([101, 102])
    expect(await queue.stats(), name).toMatchObject({ ready: 2 })
  }
})
