/** The round of keys that a release has left in `writeRound` of `live/writing.release.test.ts`. */
import { Queue } from 'millrace'
import { expect, it } from 'vitest'
import { drainPayloads } from '../../../../conformance/steps.ts'
import { KINDS, startStores } from '../../../support/releases/stores/stores.ts'
import { WITH_ROUNDS } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'

ignoreStalls()

const { written } = await startStores({ withPostgres: true })

const STORES = WITH_ROUNDS.flatMap((release) => [...KINDS, 'postgres'].map((kind) => [kind, release]))

it.each(STORES)('on %s, a key that has had its turn under %s does not join the round again', async (kind, release) => {
  const store = await written(`${release}-round`, kind)
  const queue = new Queue('round', { backend: store.backend() })
  await queue.enqueue('a0', { key: 'a', priority: 0 })
  await queue.enqueue('d1', { key: 'd', priority: 1 })
  expect(await drainPayloads(queue)).toEqual(['b5', 'd1', 'c5', 'a0', 'a5'])
})
