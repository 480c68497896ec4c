/** A post runs beside the call that has the lock. Each test stops one of the two at the worst instant. */
import { BackendUnavailableError, QueueFullError } from 'millrace'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { Session } from '../../../../src/sources/postgres/connection/session.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { Stage } from '../../../support/sources/postgres/posts/stage.ts'
import { gate, until } from '../../../support/wait.ts'
import { idleMember, nextWaits } from '../fleet/member.ts'

ignorePostgresStalls()

const server = await startPostgres()
afterAll(() => server.stop())

const { store, selectLocked } = Session.prototype

async function open(options = {}) {
  const rig = new Rig(onTestFinished)
  const producer = rig.client(server.url, options)
  await producer.enqueue('first')
  return { rig, producer, stage: new Stage(server, rig) }
}

describe('a lost answer', () => {
  /** The producer loses its next call. `after` gets a function that sends the call on another connection. */
  function loseCall(rig: Rig, after: (send: () => Promise<unknown>) => Promise<unknown>): void {
    vi.spyOn(Session.prototype, 'store').mockImplementationOnce(async (call) => {
      const session = await rig.session(server.url)
      await after(() => session.query(`CALL ${rig.schema}.store($1)`, [call]))
      throw new BackendUnavailableError('the answer is lost')
    })
  }

  it('of a committed post stores the message once', async () => {
    const { rig, producer, stage } = await open()
    loseCall(rig, (send) => stage.whileLocked(send))
    expect(await producer.enqueue('a')).toMatchObject({ status: 'enqueued' })
    expect(await producer.stats()).toMatchObject({ ready: 2, enqueuedTotal: 2 })
  })

  it('of a post that still runs is waited for', async () => {
    const { rig, producer, stage } = await open()
    const [resume, isStopped] = [await stage.stopEach('post'), gate()]
    loseCall(rig, (send) => stage.whileLocked(() => stage.waits(send())).then(() => isStopped.open()))
    const enqueued = producer.enqueue('a')
    await isStopped.promise
    expect(await stage.waits(enqueued, 2)).toBe(true)
    await resume()
    expect(await enqueued).toMatchObject({ status: 'enqueued' })
    expect(await producer.stats()).toMatchObject({ ready: 2, enqueuedTotal: 2 })
  })

  it('refuses a post that reaches the server after its repeat, when the message may be gone', async () => {
    const { rig, producer, stage } = await open()
    const lost = gate<() => Promise<unknown>>()
    loseCall(rig, async (send) => lost.open(send))
    await producer.enqueue('a')
    await producer.purge({ state: 'ready' })
    await stage.whileLocked(await lost.promise)
    expect(await producer.stats()).toMatchObject({ ready: 0, enqueuedTotal: 2 })
  })
})

describe('a new bound', () => {
  const BOUND = { limits: { maxLength: 1 } }

  it('refuses the enqueue of a producer that does not know of the bound yet', async () => {
    const { rig, producer, stage } = await open()
    await rig.client(server.url).configure(BOUND)
    const release = await stage.holdLock()
    const enqueued = producer.enqueue('a')
    await stage.waits(enqueued)
    await release()
    await expect(enqueued).rejects.toThrow(QueueFullError)
  })

  it('waits for a post that runs, and comes after it', async () => {
    const { rig, producer, stage } = await open()
    const endPost = await stage.beginPost(producer)
    const configured = rig.client(server.url).configure(BOUND)
    expect(await stage.waits(configured, 2)).toBe(true)
    await Promise.all([endPost(), configured])
    expect(await stage.count('inbox')).toBe(0)
    expect(await producer.stats()).toMatchObject({ ready: 2, dead: 0 })
  })

  it('is stored although a post comes between each read and its write', async () => {
    const { rig, producer, stage } = await open()
    const posts: Promise<unknown>[] = []
    const post = () => stage.waits(posts[posts.push(producer.enqueue('a').catch(String)) - 1])
    vi.spyOn(Session.prototype, 'store').mockImplementation(async function (call) {
      if (call.includes('"settings"')) await stage.whileLocked(post)
      return store.call(this, call)
    })
    vi.spyOn(Session.prototype, 'selectLocked').mockImplementation(async function (name, ...others) {
      if (name === 'store_exact' && posts.length < 9) await post()
      return selectLocked.call(this, name, ...others)
    })
    await rig.client(server.url).configure(BOUND)
    const accepted = { status: 'enqueued' }
    expect(await Promise.all(posts)).toMatchObject([accepted, accepted, expect.stringContaining('QueueFullError')])
  })
})

it('a removal waits for a post that runs, and then finds the queue in use', async () => {
  const { rig, producer, stage } = await open()
  await producer.purge({ state: 'ready' })
  const { driver } = await idleMember(rig.backend(server.url))
  const endPost = await stage.beginPost(producer)
  const removed = driver.remove()
  await stage.waits(removed, 2)
  await endPost()
  expect(await removed).toBe(false)
})

describe('waking', () => {
  it('a post wakes the process that has waited longest', async () => {
    const rig = new Rig(onTestFinished)
    const members = [await idleMember(rig.backend(server.url)), await idleMember(rig.backend(server.url))]
    await new Stage(server, rig).whileLocked(async () => {
      await rig.client(server.url).enqueue('a')
      expect(await nextWaits(members)).toEqual([0, 100])
    })
  })

  it('during a backlog a post sends no notice', async () => {
    const { rig, producer, stage } = await open()
    const [listener, notices] = [await rig.session(server.url), []]
    await listener.on('notification', ({ payload }) => notices.push(payload)).query(`LISTEN ${rig.schema}`)
    await stage.whileLocked(() => producer.enqueue('a'))
    await server.query(`NOTIFY ${rig.schema}, 'last'`)
    await expect.poll(() => notices).toEqual(['last'])
  })

  describe.each([
    ['a quick claim', false],
    ['an exact claim', true],
  ])('%s that ends the backlog', (_, isExact) => {
    async function withBacklog() {
      const rig = new Rig(onTestFinished)
      const producer = rig.client(server.url)
      await producer.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
      const member = await idleMember(rig.backend(server.url))
      // Only an exact call can end a message whose time to live is over.
      if (isExact) {
        await producer.enqueue('expired', { id: 'expired', ttlMs: 3_600_000 })
        await server.query(`UPDATE ${rig.schema}.messages SET due_at = 1 WHERE id = 'expired';
          UPDATE ${rig.schema}.queue_states SET ready_due_from = 1`)
      }
      return { producer, member, stage: new Stage(server, rig) }
    }

    it('wakes a worker for a post that has seen the backlog, and commits later', async () => {
      const { producer, member, stage } = await withBacklog()
      const endPost = await stage.beginPost(producer)
      const claimed = member.claim(5)
      await stage.waits(claimed, 2)
      await endPost()
      expect(await claimed).toHaveLength(1)
      await until('the worker wakes', () => member.hints.some(({ kind }) => kind === 'ready'))
    })

    it('makes a post wait for its commit, so that the post wakes a worker', async () => {
      const { producer, member, stage } = await withBacklog()
      const resume = await stage.stopEach('locked call')
      const claimed = member.claim(5)
      await stage.waits(claimed)
      const posted = producer.enqueue('posted')
      await stage.waits(posted, 2)
      await Promise.all([resume(), posted])
      expect(await claimed).toHaveLength(1)
      await until('the worker wakes', () => member.hints.some(({ kind }) => kind === 'ready'))
    })
  })
})
