/** A release that knows no `perKey.maxLength` shares a queue with processes that keep it. */
import { describe, expect, it } from 'vitest'
import { range } from '../../../../src/testing/conformance/wait.js'
import { startStores } from '../../../support/releases/stores/stores.js'
import { TODAY } from '../../../support/releases/versions.js'
import { Process } from './process.js'

const { empty } = await startStores({ withPostgres: true })
const LATER = { delayMs: 3_600_000 }

function enqueue(by: Process, ids: string, options = {}, queue = 'q') {
  const entries = ids.split(' ').map((id) => ({ id, payload: id, key: id[0], ...options }))
  return by.ask('call', queue, 'enqueueAll', entries)
}

async function expectRoom(today: Process, key: string, room: number, queue = 'q'): Promise<void> {
  const add = () => today.ask('call', queue, 'enqueue', 'new', { key, ...LATER })
  for (const _ of range(room)) await add()
  await expect(add()).rejects.toMatchObject({ code: 'ERR_MILLRACE_QUEUE_FULL' })
}

describe.each(['sqlite', 'redis', 'postgres'] as const)('0.4.0 on %s', (kind) => {
  async function share(settings: object) {
    const store = empty(kind)
    const [old, today] = [new Process('55cebfad', store), new Process(TODAY, store)]
    await old.ask('call', 'q', 'stats')
    await today.ask('call', 'q', 'configure', settings)
    return { old, today }
  }

  it('frees the room of each delayed message that it ends, so that no message is dropped for it', async () => {
    const { old, today } = await share({ perKey: { maxLength: 5 }, limits: { whenFull: 'dropOldest' } })
    await enqueue(today, 'a1 a2 a3 a4', LATER)
    await old.ask('call', 'q', 'cancel', 'a1')
    await enqueue(old, 'a2', { key: 'b', ifExists: 'replace', ...LATER })
    await old.ask('call', 'q', 'retry', 'a3')
    await old.ask('call', 'q', 'configure', { perKey: { concurrency: 9 } })
    await enqueue(today, 'a5 a6 a7')
    expect(await today.ask('call', 'q', 'stats')).toMatchObject({ ready: 4, delayed: 2, droppedTotal: 0 })
    await enqueue(today, 'a8')
    expect(await today.ask('call', 'q', 'stats')).toMatchObject({ ready: 4, droppedTotal: 1 })
    await old.ask('call', 'q', 'purge', { state: 'ready' })
    await old.ask('call', 'q', 'purge', { state: 'delayed' })
    await expectRoom(today, 'a', 5)
  })

  it('enqueues beyond the limit, and its messages count for the limit and among the largest keys', async () => {
    const { old, today } = await share({ perKey: { maxLength: 3 } })
    const largestKeys = async () => (await today.ask('call', 'q', 'stats')).largestKeys
    await enqueue(today, 'a1 a2 a3')
    await enqueue(old, 'b1 b2 b3 b4')
    await expectRoom(today, 'b', 0)
    expect(await largestKeys()).toEqual([
      { key: 'b', ready: 4 },
      { key: 'a', ready: 3 },
    ])
    for (const id of ['a1', 'a2', 'b1', 'b2']) await old.ask('call', 'q', 'cancel', id)
    expect(await largestKeys()).toEqual([{ key: 'b', ready: 2 }])
    await expectRoom(today, 'a', 2)
  })

  it('works beside a new worker, loses nothing, and leaves each key its whole room', async () => {
    const { old, today } = await share({ perKey: { maxLength: 30 } })
    const ids = (name: string) => range(30).map((n) => `${'ab'[n % 2]}-${n}-${name}`)
    await enqueue(today, ids('today').join(' '), { delayMs: 20 })
    await enqueue(old, ids('old').join(' '), { delayMs: 20 })
    await old.ask('work', 'q')
    await expect.poll(() => old.ask('handled')).not.toEqual([])
    await today.ask('work', 'q')
    await expect.poll(() => old.ask('call', 'q', 'stats')).toMatchObject({ ackedTotal: 60 })
    const handled = [...(await old.ask('stop')), ...(await today.ask('stop'))]
    expect(handled.sort()).toEqual([...ids('today'), ...ids('old')].sort())
    for (const key of 'ab') await expectRoom(today, key, 30)
  })

  it('gives a new group the limit of its topic', async () => {
    const { old, today } = await share({})
    await today.ask('callTopicWith', { perKey: { maxLength: 1 } }, 'news', 'group', 'first')
    await old.ask('callTopic', 'news', 'group', 'second')
    for (const payload of [1, 2]) await today.ask('callTopic', 'news', 'publish', payload, { key: 'a' })
    expect(await today.ask('drive', '@topic/news/second', 'stats')).toMatchObject({ ready: 1, dead: 1 })
  })
})
