/** The queues and topics that a release has left in the tasks `fill…` of `live/children/program.mjs`. */
import { Queue, Topic } from 'millrace'
import { planUpgrade } from 'millrace/upgrade'
import { expect, it } from 'vitest'
import { all, expectEveryKind, payloadsOf, workOff } from '../../../support/releases/stores/expectations.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'

export function testMessages(written: Written, kind: Kind, release: string): void {
  it('has every kind of message, and needs no upgrade', async () => {
    const backend = (await written(release, kind)).backend()
    expect(await planUpgrade(backend)).toBeUndefined()
    await expectEveryKind(backend, { keepsClaims: true })
    if (kind !== 'postgres') return
    expect(await all(new Queue('within', { backend }).peek({ state: 'finished' }))).toMatchObject([
      { payload: 'acked-within', result: 7 },
      { payload: 'finished' },
    ])
    expect(await payloadsOf(backend, 'within')).toEqual(['enqueued-within'])
  })

  if (kind === 'etcd') return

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
}

export function testHistory(written: Written, kind: Kind, release: string): void {
  it('keeps its history, and adds to it', async () => {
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
}

export function testBounds(written: Written, kind: Kind, release: string): void {
  it('keeps a cursor, the room of a key and its bounds', async () => {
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
  })
}

export function testRetrier(written: Written, _: Kind, release: string): void {
  it('retries come although the release has left them to a process that died', async () => {
    const queue = new Queue('q', { backend: (await written(`${release}-retrier`, 'postgres')).backend() })
    const stored = await queue.receive()
    expect(stored).toMatchObject({ id: 'retried', attempt: 2 })
    const next = queue.receive()
    await stored.requeue({ delayMs: 1 })
    await (await next).ack()
    expect(await next).toMatchObject({ id: 'retried', attempt: 3 })
  })
}
