/** The promise that what a release has stored opens, whole, in every later one. */
import { readFileSync } from 'node:fs'
import { Queue, Topic } from 'millrace'
import { planUpgrade, upgrade } from 'millrace/upgrade'
import { describe, expect, it } from 'vitest'
import { all, expectEveryKind, payloadsOf, workOff } from '../../../support/releases/stores/expectations.ts'
import { KINDS, type Kind, startStores, WORKFLOW_KINDS } from '../../../support/releases/stores/stores.ts'
import { OLDEST, SAME_FORMAT, WITH_CLOSURES, WITH_RETRIER, WITH_TURNS } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'

ignoreStalls()

const { written } = await startStores({ withPostgres: true })

const storesOf = (releases: string[], kinds: readonly Kind[] = WORKFLOW_KINDS) =>
  releases.flatMap((release) => kinds.map((kind) => [kind, release] as const))

it('these tests know each release of the changelog', () => {
  const changelog = readFileSync(new URL('../../../../CHANGELOG.md', import.meta.url), 'utf8')
  expect(changelog.match(/(?<=^\| \[.* `)\w+(?=` \|$)/gm).reverse()).toEqual([OLDEST, ...SAME_FORMAT])
})

describe.each(KINDS)('on %s', (kind) => {
  it('a store of 6f59bc4 has every kind of message after its upgrade', async () => {
    const backend = (await written('6f59bc4', kind)).backend()
    await upgrade(backend)
    await expectEveryKind(backend, { keepsClaims: kind === 'sqlite' })
  })

  it.each(SAME_FORMAT)('a store of %s has every kind of message, and needs no upgrade', async (release) => {
    const backend = (await written(release, kind)).backend()
    expect(await planUpgrade(backend)).toBeUndefined()
    await expectEveryKind(backend, { keepsClaims: true })
  })
})

it.each(WITH_CLOSURES)(
  'on postgres a store of %s has every kind of message, and the commits of callers',
  async (release) => {
    const backend = (await written(release, 'postgres')).backend()
    expect(await planUpgrade(backend)).toBeUndefined()
    await expectEveryKind(backend, { keepsClaims: true })
    expect(await all(new Queue('within', { backend }).peek({ state: 'finished' }))).toMatchObject([
      { payload: 'acked-within', result: 7 },
      { payload: 'finished' },
    ])
    expect(await payloadsOf(backend, 'within')).toEqual(['enqueued-within'])
  },
)

it.each([...KINDS, 'postgres'])(
  'on %s, a queue of 0.15.0 gets more than the five attempts of that release',
  async (kind) => {
    const queue = new Queue('bare', { backend: (await written('786cab87', kind)).backend() })
    for (const _ of Array(5)) await (await queue.receive()).requeue({ delayMs: 0 })
    expect(await queue.tryReceive()).toMatchObject({ payload: 'plain', attempt: 6 })
  },
)

it.each(WITH_RETRIER)('on postgres, retries come although %s has left them to a process that died', async (release) => {
  const queue = new Queue('q', { backend: (await written(`${release}-retrier`, 'postgres')).backend() })
  const stored = await queue.receive()
  expect(stored).toMatchObject({ id: 'retried', attempt: 2 })
  const next = queue.receive()
  await stored.requeue({ delayMs: 1 })
  expect(await next).toMatchObject({ id: 'retried', attempt: 3 })
})

it.each(storesOf(WITH_CLOSURES))('on %s a store of %s keeps its history, and adds to it', async (kind, release) => {
  const kept = new Queue('kept', { backend: (await written(release, kind)).backend() })
  await kept.rerun('done')
  await workOff(kept)
  const message = { payload: 'done', key: 'k', headers: { h: 'v' } }
  expect(await all(kept.peek({ state: 'finished' }))).toMatchObject([
    message,
    { id: 'cancelled', payload: 'cancelled' },
    { ...message, id: 'done', result: { total: 7 }, errors: ['first try'], log: [{ text: 'a line' }] },
  ])
})

it.each(storesOf(WITH_TURNS))(
  'on %s a store of %s keeps a cursor, the room of a key and its bounds',
  async (kind, release) => {
    const backend = (await written(release, kind)).backend()
    const [resumed, roomy, bounded] = ['resumed', 'roomy', 'bounded'].map((name) => new Queue(name, { backend }))
    expect(await workOff(resumed)).toMatchObject([{ id: 'half done', cursor: { row: 7 } }])

    await expect(roomy.enqueue('third', { key: 'a' })).rejects.toMatchObject({ code: 'ERR_MILLRACE_QUEUE_FULL' })
    await workOff(roomy)
    expect(await roomy.enqueue('second', { key: 'a' })).toMatchObject({ status: 'enqueued' })

    await bounded.enqueue('dead d', { id: 'dead d' })
    await (await bounded.receive()).deadLetter('broken')
    await bounded.enqueue('x'.repeat(10_000), { id: 'done d' })
    await workOff(bounded)
    const idsOf = async (messages: AsyncIterable<{ id: string }>) => (await all(messages)).map(({ id }) => id)
    await expect.poll(() => bounded.stats()).toMatchObject({ dead: 2, trimmedTotal: 2 })
    expect(await idsOf(bounded.deadLetters)).toEqual(['dead c', 'dead d'])
    await expect.poll(() => idsOf(bounded.peek({ state: 'finished' }))).toEqual(['done d', 'done c'])
  },
)

describe.each([...storesOf(SAME_FORMAT, ['sqlite', 'redis']), ...storesOf(WITH_CLOSURES, ['postgres'])])(
  'on %s a store of %s',
  (kind, release) => {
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
  },
)
