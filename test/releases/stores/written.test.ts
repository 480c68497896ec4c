/** The promise that what a release has stored opens, whole, in every later one. */
import { Queue, Topic } from 'millrace'
import { planUpgrade, upgrade } from 'millrace/upgrade'
import { describe, expect, it } from 'vitest'
import { all, expectEveryKind, payloadsOf, workOff } from './expectations.js'
import { KINDS, startStores, WORKFLOW_KINDS } from './stores.js'

const { written } = await startStores({ withPostgres: true })

const RELEASES = ['57a0385', '3bc13bf', '55cebfad']
const WITH_LIMITS = RELEASES.flatMap((release) => ['sqlite', 'redis'].map((kind) => [kind, release]))

describe.each(KINDS)('on %s', (kind) => {
  it('a store of 6f59bc4 has every kind of message after its upgrade', async () => {
    const backend = (await written('6f59bc4', kind)).backend()
    await upgrade(backend)
    await expectEveryKind(backend, { keepsClaims: kind === 'sqlite' })
  })

  it.each(RELEASES)('a store of %s has every kind of message, and needs no upgrade', async (release) => {
    const backend = (await written(release, kind)).backend()
    expect(await planUpgrade(backend)).toBeUndefined()
    await expectEveryKind(backend, { keepsClaims: true })
  })
})

it('on postgres a store of 55cebfad has every kind of message, its history, and the commits of callers', async () => {
  const backend = (await written('55cebfad', 'postgres')).backend()
  expect(await planUpgrade(backend)).toBeUndefined()
  await expectEveryKind(backend, { keepsClaims: true })
  expect(await all(new Queue('within', { backend }).peek({ state: 'finished' }))).toMatchObject([
    { payload: 'acked-within', result: 7 },
    { payload: 'finished' },
  ])
  expect(await payloadsOf(backend, 'within')).toEqual(['enqueued-within'])
})

it.each(WORKFLOW_KINDS)('on %s a store of 55cebfad keeps its finished messages, and adds to them', async (kind) => {
  const kept = new Queue('kept', { backend: (await written('55cebfad', kind)).backend() })
  await kept.rerun('done')
  await workOff(kept)
  const message = { payload: 'done', key: 'k', headers: { h: 'v' } }
  expect(await all(kept.peek({ state: 'finished' }))).toMatchObject([
    message,
    { id: 'cancelled', payload: 'cancelled' },
    { ...message, id: 'done', result: { total: 7 }, errors: ['first try'], log: [{ text: 'a line' }] },
  ])
})

describe.each([...WITH_LIMITS, ['postgres', '55cebfad']])('on %s a store of %s', (kind, release) => {
  it('keeps the turns and the pauses of keys', async () => {
    const backend = (await written(release, kind)).backend()
    expect(await payloadsOf(backend, 'limited')).toEqual(['a1', 'b1', 'a2'])
    await new Queue('limited', { backend }).resume({ key: 'c' })
    expect(await payloadsOf(backend, 'limited')).toEqual(['c1'])
  })

  it('keeps the groups of a topic', async () => {
    const news = new Topic('news', { backend: (await written(release, kind)).backend() })
    await news.publish('later')
    for (const name of ['mail', 'push']) {
      expect(await workOff(await news.group(name))).toMatchObject([{ payload: 'headline' }, { payload: 'later' }])
    }
  })
})
