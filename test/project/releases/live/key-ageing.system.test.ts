/** Today's code gives a queue both `ageing` and `perKey`, while a release that refuses the pair has the queue open. */
import { Queue, Topic } from 'millrace'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { drainPayloads } from '../../../../src/testing/conformance/steps.js'
import { startStores } from '../../../support/releases/stores/stores.js'
import { SAME_FORMAT, WITH_CLOSURES } from '../../../support/releases/versions.js'
import { startPostgres } from '../../../support/servers/postgres/server.js'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.js'
import { withOldSchema } from '../../../support/sources/postgres/operating/old-schema.js'
import { Rig } from '../../../support/sources/postgres/operating/rig.js'
import { Process } from './process.js'

ignorePostgresStalls()

const LAST = '9bc5c828'
const ageing = { stepMs: 3_600_000 }
const REFUSAL = { code: 'ERR_MILLRACE_STORE_VERSION', message: expect.stringContaining('version 6') }
const [{ empty }, server] = await Promise.all([startStores({ withPostgres: true }), startPostgres()])
afterAll(() => server.stop())

/** Each id is a key and a priority. */
function enqueueBy(old: Process, ids: string): Promise<unknown> {
  const entries = ids.split(' ').map((id) => ({ id, payload: id, key: id[0], priority: Number(id[1]) }))
  return old.ask('call', 'q', 'enqueueAll', entries)
}

async function takenBy(old: Process): Promise<string> {
  return (await old.ask('takeAll')).q.taken.map(({ payload }) => payload).join(' ')
}

async function setUp(kind: Parameters<typeof empty>[0], release: string) {
  const store = empty(kind)
  const old = new Process(release, store)
  await old.ask('call', 'q', 'configure', { perKey: {} })
  await enqueueBy(old, 'b4 b3 a1 a0')
  const queue = new Queue<string>('q', { backend: store.backend() })
  await queue.configure({ ageing })
  return { store, old, queue }
}

describe.each([
  ['sqlite', SAME_FORMAT[0]],
  ['sqlite', LAST],
  ['postgres', WITH_CLOSURES[0]],
  ['postgres', LAST],
] as const)('on %s, a process of %s', (kind, release) => {
  it('enqueues, releases and claims in the new order', async () => {
    const { store, old } = await setUp(kind, release)
    await enqueueBy(old, 'c5 a2')
    expect(await old.ask('hold', 'q')).toBe('a0')
    await old.ask('settle', 'release')
    expect(await takenBy(new Process(release, store))).toBe('b3 c5 a0 b4 a1 a2')
  })

  it('loses no message when it tries to change the settings', async () => {
    const { old, queue } = await setUp(kind, release)
    await expect(old.ask('call', 'q', 'configure', { maxDeliveries: 9 })).rejects.toThrow(/ageing/)
    const ending = old.ask('call', 'q', 'configure', { ageing: null })
    await (kind === 'sqlite' ? expect(ending).rejects.toThrow('only Millrace 0.12.0 or later') : ending)
    expect((await drainPayloads(queue)).join(' ')).toBe(kind === 'sqlite' ? 'a0 b3 a1 b4' : 'a0 a1 b3 b4')
  })
})

it.each([
  ['redis', SAME_FORMAT[0]],
  ['redis', LAST],
  ['etcd', LAST],
] as const)('on %s, a process of %s refuses the queue until the ageing ends', async (kind, release) => {
  const { store, old, queue } = await setUp(kind, release)
  await expect(enqueueBy(old, 'c0')).rejects.toMatchObject(REFUSAL)
  await expect(old.ask('hold', 'q')).rejects.toMatchObject(REFUSAL)
  await expect(old.ask('call', 'q', 'configure', { ageing: null })).rejects.toMatchObject(REFUSAL)
  await queue.configure({ ageing: null })
  expect(await takenBy(new Process(release, store))).toBe('a0 a1 b3 b4')
})

it.each([SAME_FORMAT[0], LAST])('on redis, a publisher of %s never skips a group with the pair', async (release) => {
  const store = empty('redis')
  const [old, topic] = [new Process(release, store), new Topic<string>('news', { backend: store.backend() })]
  const publish = (payload: string) => old.ask('call', '@topic/news', 'enqueue', payload)
  const mail = await topic.group('mail')
  await publish('before')
  await mail.configure({ perKey: {}, ageing })
  await expect(publish('refused')).rejects.toMatchObject(REFUSAL)

  await topic.group('push', { perKey: {}, ageing })
  await new Topic('news', { backend: store.backend() }).publish('today')
  await mail.configure({ ageing: null })
  await expect(publish('refused')).rejects.toMatchObject(REFUSAL)

  await topic.removeGroup('push')
  await publish('after')
  expect(await drainPayloads(mail)).toEqual(['before', 'today', 'after'])
})

it('on postgres, a role that cannot migrate is refused the pair until the owner has migrated', async () => {
  const rig = new Rig(onTestFinished)
  const service = rig.client(await withOldSchema(rig, server, LAST))
  await service.configure({ perKey: {} })
  await service.enqueue('kept', { key: 'a' })
  await expect(service.configure({ ageing })).rejects.toThrow('Run the SQL of postgresSchema()')
  await rig.client(server.url).enqueue('migrates')
  await service.configure({ ageing })
  expect(await drainPayloads(service)).toEqual(['kept', 'migrates'])
})
