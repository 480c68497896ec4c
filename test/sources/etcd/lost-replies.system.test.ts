/** The server runs a call, but its reply is lost. The tests lose the reply to each call of a queue in turn. */
import { describe, expect, it } from 'vitest'
import { conserved } from '../../../src/testing/conserved.js'
import {
  type Account,
  COURSES,
  type Course,
  expectSameAs,
  type Life,
  lived,
  placesIn,
} from '../../support/lost-replies.js'
import { timed, within } from '../../support/real-time.js'
import { type EtcdProxy, startEtcdProxy } from '../../support/servers/etcd-proxy.js'
import { startEtcd } from '../../support/servers/etcd-server.js'
import { startTcpProxy } from '../../support/servers/tcp-proxy.js'
import { until } from '../../support/wait.js'
import { IS_WHOLE, sampleOf } from '../../support/whole.js'
import { isClaim, isTxn, startRig, urlOf } from './rig.js'

const { server, rig } = await startRig()
let lives = 0

/** The number of transactions in each course whose replies are lost. Each way to lose them takes other transactions. */
const SAMPLE = 2
const WAYS = 4

type Loss = 'cut' | 'refusal' | 'silence'

function lifeWith(loss: Loss): () => Promise<Life & { readonly proxy: EtcdProxy; readonly prefix: string }> {
  return async () => {
    lives += 1
    const prefix = `life-${lives}/`
    const proxy = await startEtcdProxy(server.port)
    const backend = rig.backend(proxy.url, { prefix })
    return {
      proxy,
      prefix,
      queue: rig.queue(backend, {}, 'q'),
      other: rig.queue(backend, {}, 'other'),
      countsFences: false,
      calls: () => proxy.count(isTxn),
      lose: (nth) => proxy.dropReply({ nth, match: isTxn, loss }),
      stop: () => proxy.stop(),
    }
  }
}

const courses = Object.entries(COURSES)
const wholes = new Map<Course, Promise<Account>>()

/** Returns the results of a course without losses. */
function wholeOf(course: Course): Promise<Account> {
  const known = wholes.get(course) ?? lived(lifeWith('cut'), course)
  wholes.set(course, known)
  return known
}

/** Returns an even sample, or all with `MILLRACE_WHOLE=1`. Each way begins at another place. */
function someOf(all: readonly number[], way: number): number[] {
  if (IS_WHOLE) return [...all]
  const at = (index: number) => Math.floor(((index + way / WAYS) * all.length) / SAMPLE)
  return [...new Set(Array.from({ length: SAMPLE }, (_, index) => all[at(index)] as number))]
}

async function expectSame(way: number, loss: Loss, course: Course, lost = 1): Promise<void> {
  const whole = await wholeOf(course)
  await expectSameAs(whole, lifeWith(loss), course, someOf(placesIn(whole, lost), way), lost)
}

describe('after the reply to a transaction is lost with its connection,', () => {
  it.each(courses)('%s has the same results', (_, course) => expectSame(0, 'cut', course))
})

describe('after etcd stores a transaction but answers that it is unavailable,', () => {
  it.each(sampleOf(courses, 2))('%s has the same results', (_, course) => expectSame(1, 'refusal', course))
})

describe('after the replies to a transaction and to the next two are lost,', () => {
  it.each(sampleOf(courses, 2, 1))('%s has the same results', (_, course) => expectSame(2, 'cut', course, 3))
})

describe('a transaction that gets no answer', () => {
  const settlements = courses.filter(([name]) => ['settling', 'deadLettering'].includes(name))

  it.each(sampleOf(settlements, 2))('ends at our own deadline, and is sent again: %s', (_, course) =>
    expectSame(3, 'silence', course),
  )
})

describe('a lease whose grant got no answer', () => {
  it.each(['cut', 'refusal', 'silence'] as const)(
    'is replaced by the next one, and ends with its term: %s',
    async (loss) => {
      const own = await rig.use(startEtcd())
      const proxy = await rig.use(startEtcdProxy(own.port))
      const queue = rig.queue(rig.backend(proxy.url), { leaseMs: 2_000 })
      await queue.enqueue('a', { id: 'a' })
      const { dropped } = proxy.dropReply({ match: ({ method }) => method === 'Lease/LeaseGrant', loss })
      const receiving = queue.receive({ timeoutMs: 15_000 })
      await dropped
      const delivery = await receiving
      expect(delivery).toMatchObject({ id: 'a', attempt: 1 })
      expect(await delivery?.ack()).toBe('settled')
      await queue.close()
      await within(6_000, 'no lease is left', async () => (await own.gateway.leases()).length === 0)
    },
  )
})

describe('a cancel while no replies come any more', () => {
  it('settles in time and reports the unreleased messages, whose leases then end', async () => {
    const proxy = await rig.use(startEtcdProxy(server.port))
    const line = await rig.use(startTcpProxy(proxy.port))
    const prefix = 'silent/'
    const queue = rig.queue(rig.backend(urlOf(line), { prefix }), { leaseMs: 2_000 }, 'q')
    const direct = rig.queue(rig.backend(server.url, { prefix }), {}, 'q')
    // The queue has a lease, and has settled a message, before the replies stop.
    await direct.enqueue('first', { id: 'first' })
    expect(await (await queue.receive())?.ack()).toBe('settled')
    const cancel = new AbortController()
    const source = queue.source({ graceMs: 500, signal: cancel.signal })
    const ended = (async () => {
      for await (const _ of source);
    })().catch((error: Error) => error.name)
    await until('it watches', () => proxy.messagesIn('Watch/Watch') > 0)
    await queue.stats()
    // The server runs the claim of the message, but no reply arrives any more.
    const { dropped } = proxy.dropReply({ match: isClaim, loss: 'silence' })
    await direct.enqueue('a', { id: 'a' })
    await dropped
    line.hold('replies')
    await expect.poll(async () => (await direct.stats()).claimed, { timeout: 5_000 }).toBe(1)
    cancel.abort()
    const tookMs = await timed(async () => expect(await ended).toBe('AbortError'))
    expect(tookMs).toBeLessThan(5_500 + 1_000)
    expect(await source.stop()).toMatchObject({ released: 0, abandoned: 1 })
    const again = await direct.receive({ timeoutMs: 5_000 })
    expect(again).toMatchObject({ id: 'a', attempt: 2 })
    await again?.ack()
    expect(conserved(await direct.stats())).toBe(true)
  })
})
