/** Opens the stores of the oldest releases and of the newest one. The long tests read the rest of them, and the release check opens all. */
import { readFileSync } from 'node:fs'
import { Queue } from 'millrace'
import { upgrade } from 'millrace/upgrade'
import { expect, it } from 'vitest'
import { all, expectEveryKind } from '../../../support/releases/stores/expectations.ts'
import { KINDS, startStores } from '../../../support/releases/stores/stores.ts'
import { OLDEST, SAME_FORMAT } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { isInGate, testParts } from './parts.ts'

ignoreStalls()

const { written } = await startStores({ withPostgres: true })

it('these tests know each release of the changelog', () => {
  const changelog = readFileSync(new URL('../../../../CHANGELOG.md', import.meta.url), 'utf8')
  expect(changelog.match(/(?<=^\| \[.* `)\w+(?=` \|$)/gm).reverse()).toEqual([OLDEST, ...SAME_FORMAT])
})

it.each(KINDS)('on %s, a store of 0.1.0 has every kind of message after its upgrade', async (kind) => {
  const backend = (await written(OLDEST, kind)).backend()
  await upgrade(backend)
  await expectEveryKind(backend, { keepsClaims: kind === 'sqlite' })
})

it.each([...KINDS, 'postgres'])(
  'on %s, a queue of 0.15.0 gets more than the five attempts of that release',
  async (kind) => {
    const queue = new Queue('bare', { backend: (await written('786cab87', kind)).backend() })
    for (const _ of Array(5)) await (await queue.receive()).requeue({ delayMs: 0 })
    const sixth = await queue.tryReceive()
    await sixth.ack()
    expect(sixth).toMatchObject({ payload: 'plain', attempt: 6 })
  },
)

it('on Redis, the listings have what 0.17.0 has changed behind the indexes of 0.18.0', async () => {
  const queue = new Queue('q', { backend: (await written('c82831e8-unindexed', 'redis')).backend() })
  expect(await all(queue.peek({ key: 'k', state: 'delayed' }))).toMatchObject([{ id: 'second' }])
  expect(await all(queue.retries)).toMatchObject([{ id: 'due' }])
})

testParts(written, isInGate)
